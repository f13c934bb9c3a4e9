package kvstore.cli;

import java.io.IOException;
import java.util.List;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.terminal.ExitStatus;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kv completion bash|zsh}. */
@Command(
        name = "completion",
        description = "Prints a script that completes commands in bash or zsh.",
        footer = {"", "Example: source <(kv completion bash)"})
@Uses(
        value = {},
        connect = Connect.NEVER)
final class CompletionCommand extends Subcommand {
    @Parameters(paramLabel = "bash|zsh", description = "Which shell.")
    String shell = "";

    CompletionCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        if (!List.of("bash", "zsh").contains(shell)) {
            throw new IllegalArgumentException("completion is available for bash and zsh, not for '" + shell + "'");
        }
        CommandLine root = Kv.commandLine(context);
        // The script works in both shells. Picocli turns bash's file names off, except for arguments of type Path.
        context.out().print(AutoComplete.bash("kv", root).replaceAll("(?m)^.*compopt \\+o default.*\\R", ""));
        return ExitStatus.DONE;
    }
}
