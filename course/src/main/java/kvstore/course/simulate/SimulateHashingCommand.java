package kvstore.course.simulate;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Style;
import kvstore.cli.terminal.Suggestion;
import kvstore.hashing.Comparison;
import kvstore.hashing.Method;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kv simulate hashing}. */
@Command(
        name = "hashing",
        description = "Simulates sharding: which node stores which keys, and which keys move when a node is added.",
        footer = {"", "Nothing is stored. The methods are those of the module store/sharded."})
@Uses({})
final class SimulateHashingCommand extends Subcommand {
    private static final int MAX_NODES = 1_000;
    private static final int MAX_KEYS = 10_000_000;

    @Option(
            names = "--method",
            paramLabel = "NAME",
            description = "Show the nodes of one method instead of a line for each.")
    @Nullable
    String method;

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes at first. Default 5.")
    int nodes = 5;

    @Option(names = "--keys", paramLabel = "N", description = "Number of keys. Default 100000.")
    int keys = 100_000;

    @Option(names = "--seed", paramLabel = "N", description = "Seed of the keys. Default 1.")
    long seed = 1;

    SimulateHashingCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        requireWithin("--nodes", nodes, MAX_NODES);
        requireWithin("--keys", keys, MAX_KEYS);
        List<Method> methods = method == null ? List.of(Method.values()) : List.of(named(method));
        List<String> after =
                IntStream.rangeClosed(1, nodes + 1).mapToObj(i -> "n" + i).toList();
        List<String> before = after.subList(0, nodes);
        context.out()
                .println(String.format(
                        Locale.ROOT, "%,d keys on %d nodes, then on %d; seed %d", keys, nodes, nodes + 1, seed));
        context.out().println("");
        if (method == null) {
            context.out().println(HashingText.heading());
        }
        for (Method each : methods) {
            Comparison compared = Comparison.of(each, before, after, keys, seed);
            context.out()
                    .print(
                            method == null
                                    ? HashingText.line(each, compared)
                                    : HashingText.nodes(
                                            each, compared, context.flags().style() == Style.PLAIN));
        }
        return ExitStatus.DONE;
    }

    private static Method named(String name) {
        List<String> names = Arrays.stream(Method.values())
                .map(method -> method.name().toLowerCase(Locale.ROOT))
                .toList();
        return Arrays.stream(Method.values())
                .filter(method -> method.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no method '" + name + "', only "
                        + String.join(", ", names) + Suggestion.phrase(name, names)));
    }

    private static void requireWithin(String option, int number, int most) {
        if (number < 1 || number > most) {
            throw new IllegalArgumentException(
                    String.format(Locale.ROOT, "%s is a number from 1 to %d, not %d", option, most, number));
        }
    }
}
