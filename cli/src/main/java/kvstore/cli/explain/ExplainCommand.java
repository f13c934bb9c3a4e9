package kvstore.cli.explain;

import java.io.IOException;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.CommandGroup;
import kvstore.cli.data.KeyValueSplitter;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kv explain get|scan|put|delete}: executes the operation and prints its steps instead of its result. */
@Command(
        name = "explain",
        description = "Explains a get, scan, put or delete, step by step.",
        footer = {
            "",
            "The operation is really executed. Times are in microseconds. The first operation of a"
                    + " process is slow; use EXPLAIN in the shell to see later ones. The exit status is 0 even for a"
                    + " missing key. If there is no store, put creates one; the other operations exit with status 4."
        })
public final class ExplainCommand extends CommandGroup {
    private ExplainCommand() {
        super("explain needs an operation: kv explain get KEY, scan, put KEY VALUE or delete KEY");
    }

    public static CommandLine with(CommandContext context) {
        CommandLine line = new CommandLine(new ExplainCommand());
        line.addSubcommand("get", KeyValueSplitter.taking(1, new ExplainGetCommand(context)));
        line.addSubcommand("scan", new ExplainScanCommand(context));
        line.addSubcommand("put", KeyValueSplitter.taking(2, new ExplainPutCommand(context)));
        line.addSubcommand("delete", KeyValueSplitter.taking(1, new ExplainDeleteCommand(context)));
        return line;
    }

    /** The output format option. */
    static final class Form {
        @Option(names = "--json", description = "Print one JSON object.")
        boolean json;

        Integer print(ExplainedOperation operation, CommandContext context) throws IOException {
            if (json) {
                context.out().println(StepJson.of(operation));
            } else {
                for (String line : StepTable.of(operation)) {
                    context.out().println(line);
                }
            }
            return ExitStatus.DONE;
        }
    }
}
