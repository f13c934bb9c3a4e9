package kvstore.course.gym.workload;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import kvstore.cli.terminal.Suggestion;
import kvstore.course.gym.SeededRandom;
import kvstore.course.gym.TransactionSettings;
import kvstore.course.gym.Workload;
import kvstore.course.gym.workload.TransactionWorkload.DataType;

/** Registry of the workloads by name. */
public final class Workloads {
    private static final Map<String, BiFunction<SeededRandom, TransactionSettings, Workload>> ALL =
            new TreeMap<>(Map.of(
                    "echo", (random, settings) -> new EchoWorkload(),
                    "unique-ids", (random, settings) -> new UniqueIdsWorkload(),
                    "broadcast", (random, settings) -> new SetWorkload("broadcast", "message", "messages", random),
                    "g-set", (random, settings) -> new SetWorkload("add", "element", "value", random),
                    "g-counter", (random, settings) -> new CounterWorkload(0, random),
                    "pn-counter", (random, settings) -> new CounterWorkload(-CounterWorkload.LARGEST, random),
                    "kafka", (random, settings) -> new KafkaWorkload(random),
                    "lin-kv", (random, settings) -> new LinearizableWorkload(random),
                    "txn-list-append", (random, settings) -> new TransactionWorkload(DataType.LIST, settings, random),
                    "txn-rw-register",
                            (random, settings) -> new TransactionWorkload(DataType.REGISTER, settings, random)));

    private Workloads() {}

    /** The names, sorted. */
    public static List<String> names() {
        return List.copyOf(ALL.keySet());
    }

    /** Creates a new instance of a workload, with the default settings. */
    public static Workload named(String name, SeededRandom random) {
        return named(name, random, TransactionSettings.DEFAULT);
    }

    /**
     * Creates a new instance of a workload.
     *
     * @throws IllegalArgumentException if the name is unknown
     */
    public static Workload named(String name, SeededRandom random, TransactionSettings settings) {
        BiFunction<SeededRandom, TransactionSettings, Workload> workload = ALL.get(name);
        if (workload == null) {
            throw new IllegalArgumentException("there is no workload '" + name + "', only " + String.join(", ", names())
                    + Suggestion.phrase(name, names()));
        }
        return workload.apply(random, settings);
    }
}
