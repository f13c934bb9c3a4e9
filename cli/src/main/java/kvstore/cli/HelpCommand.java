package kvstore.cli;

import static kvstore.cli.command.FlagGroup.MINE;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv help}. */
@Command(name = "help", description = "Shows the help for all commands, or for one.")
@Uses(MINE)
final class HelpCommand extends Subcommand {
    @Parameters(arity = "0..*", paramLabel = "COMMAND", description = "A command, such as put or explain get.")
    List<String> words = List.of();

    @Option(names = "--all", description = "List all commands and options.")
    boolean all;

    HelpCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        if (all) {
            if (!words.isEmpty()) {
                throw new IllegalArgumentException(
                        "--all lists every command; leave out '" + String.join(" ", words) + "'");
            }
            context.out().println(HelpPages.full(Kv.commandLine(context)).stripTrailing());
            return ExitStatus.DONE;
        }
        List<String> arguments = new ArrayList<>(words);
        if (words.isEmpty() || new Commands(context).knows(words.get(0))) { // not for unknown commands
            arguments.add("--help");
        }
        return Kv.run(context.environment(), arguments.toArray(String[]::new));
    }
}
