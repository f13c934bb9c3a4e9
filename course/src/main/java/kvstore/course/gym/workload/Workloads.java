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
                    "echo", (dice, settings) -> new EchoWorkload(),
                    "unique-ids", (dice, settings) -> new UniqueIdsWorkload(),
                    "broadcast", (dice, settings) -> new SetWorkload("broadcast", "message", "messages", dice),
                    "g-set", (dice, settings) -> new SetWorkload("add", "element", "value", dice),
                    "g-counter", (dice, settings) -> new CounterWorkload(0, dice),
                    "pn-counter", (dice, settings) -> new CounterWorkload(-CounterWorkload.LARGEST, dice),
                    "kafka", (dice, settings) -> new KafkaWorkload(dice),
                    "lin-kv", (dice, settings) -> new LinearizableWorkload(dice),
                    "txn-list-append", (dice, settings) -> new TransactionWorkload(DataType.LIST, settings, dice),
                    "txn-rw-register", (dice, settings) -> new TransactionWorkload(DataType.REGISTER, settings, dice)));

    private Workloads() {}

    /** The names, sorted. */
    public static List<String> names() {
        return List.copyOf(ALL.keySet());
    }

    /** Creates a new instance of a workload, with the default settings. */
    public static Workload named(String name, SeededRandom dice) {
        return named(name, dice, TransactionSettings.DEFAULT);
    }

    /**
     * Creates a new instance of a workload.
     *
     * @throws IllegalArgumentException if the name is unknown
     */
    public static Workload named(String name, SeededRandom dice, TransactionSettings settings) {
        BiFunction<SeededRandom, TransactionSettings, Workload> workload = ALL.get(name);
        if (workload == null) {
            throw new IllegalArgumentException("there is no workload '" + name + "', only " + String.join(", ", names())
                    + Suggestion.phrase(name, names()));
        }
        return workload.apply(dice, settings);
    }
}
