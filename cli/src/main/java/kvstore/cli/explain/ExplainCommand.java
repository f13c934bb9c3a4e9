package kvstore.cli.explain;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.IOException;
import java.util.List;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.CommandGroup;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.data.KeyAndValue;
import kvstore.cli.data.KeyValueSplitter;
import kvstore.cli.data.ScanFlags;
import kvstore.cli.data.SingleKeyParser;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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
@Uses(STORE)
public final class ExplainCommand extends CommandGroup {
    private ExplainCommand() {
        super("explain needs an operation: kv explain get KEY, scan, put KEY VALUE or delete KEY");
    }

    public static CommandLine with(CommandContext context) {
        CommandLine line = new CommandLine(new ExplainCommand());
        line.addSubcommand("get", KeyValueSplitter.taking(1, new Get(context)));
        line.addSubcommand("scan", new Scan(context));
        line.addSubcommand("put", KeyValueSplitter.taking(2, new Put(context)));
        line.addSubcommand("delete", KeyValueSplitter.taking(1, new Delete(context)));
        return line;
    }

    /** A command that executes one operation and prints its steps. */
    abstract static class Operation extends Subcommand {
        @Option(names = "--json", description = "Print one JSON object.")
        boolean json;

        Operation(CommandContext context) {
            super(context);
        }

        Integer print(ExplainedOperation operation) throws IOException {
            for (String line : json ? List.of(StepJson.of(operation)) : StepTable.of(operation)) {
                context.out().println(line);
            }
            return ExitStatus.DONE;
        }
    }

    @Command(name = "get", description = "Reads a key, and shows where its value came from.")
    @Uses(STORE)
    static final class Get extends Operation {
        @Parameters(arity = "0..*", paramLabel = "KEY", description = "The key.")
        List<String> words = List.of();

        Get(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException {
            byte[] key = SingleKeyParser.of("explain get", words);
            Limits.checkKey(key);
            try (KeyValueStore store = context.openToExplain()) {
                return print(ExplainedOperation.get(store, key));
            }
        }
    }

    @Command(name = "scan", description = "Reads a range of keys, and shows where the entries came from.")
    @Uses(STORE)
    static final class Scan extends Operation {
        @Mixin
        ScanFlags flags = new ScanFlags();

        Scan(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException {
            KeyRange range = flags.range();
            try (KeyValueStore store = context.openToExplain()) {
                return print(ExplainedOperation.scan(store, range, flags.reverse, flags.limit));
            }
        }
    }

    @Command(name = "put", description = "Sets the value of a key, and shows the steps.")
    @Uses(STORE)
    static final class Put extends Operation {
        @Mixin
        KeyAndValue given = new KeyAndValue();

        Put(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException {
            byte[] key = given.key("explain put");
            byte[] value = given.readValue(context);
            try (KeyValueStore store = context.open()) {
                return print(ExplainedOperation.put(store, key, value));
            }
        }
    }

    @Command(name = "delete", description = "Deletes a key, and shows the steps.")
    @Uses(STORE)
    static final class Delete extends Operation {
        @Parameters(arity = "0..*", paramLabel = "KEY", description = "The key.")
        List<String> words = List.of();

        Delete(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException {
            byte[] key = SingleKeyParser.of("explain delete", words);
            Limits.checkKey(key);
            context.requireStore("explain");
            try (KeyValueStore store = context.openStoreOrShard()) {
                return print(ExplainedOperation.delete(store, key));
            }
        }
    }
}
