package kvstore.cli;

import static kvstore.cli.command.FlagGroup.MINE;

import java.util.ArrayList;
import java.util.List;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kv help}. */
@Command(name = "help", description = "Shows the help for all commands, or for one.")
@Uses(MINE)
final class HelpCommand extends Subcommand {
    @Parameters(arity = "0..*", paramLabel = "COMMAND", description = "A command, such as put or explain get.")
    List<String> words = List.of();

    HelpCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() {
        List<String> arguments = new ArrayList<>(words);
        if (words.isEmpty() || new Commands(context).knows(words.get(0))) { // not for unknown commands
            arguments.add("--help");
        }
        return Kv.run(context.environment(), arguments.toArray(String[]::new));
    }
}
