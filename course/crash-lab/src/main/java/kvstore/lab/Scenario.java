package kvstore.lab;

import java.util.List;
import java.util.stream.Collectors;
import kvstore.Durability;
import kvstore.StoreOptions;

/**
 * Workload parameters of a crash test. A seed determines the individual operations. All scenarios use the minimum
 * memtable size, so that a few commits fill a memtable.
 *
 * @param lives the number of times the store is opened
 * @param killed whether each run ends with {@code kill -9} rather than a close
 * @param commits the number of commits per run
 * @param keys the size of the key space
 * @param changes the maximum number of changes per commit
 * @param valueBytes the maximum value size
 * @param deletePercent percentage of changes that are deletes
 * @param flushPercent percentage of commits followed by a flush
 * @param syncPercent percentage of commits followed by a sync
 * @param checkpointPercent percentage of commits followed by a checkpoint
 * @param compactPercent percentage of commits followed by a full compaction, if the engine supports it
 */
public record Scenario(
        String name,
        String description,
        Durability durability,
        int lives,
        boolean killed,
        int commits,
        int keys,
        int changes,
        int valueBytes,
        int deletePercent,
        int flushPercent,
        int syncPercent,
        int checkpointPercent,
        int compactPercent) {
    private static final Scenario MIXED =
            new Scenario("mixed", "a little of everything", Durability.SYNC, 3, false, 25, 12, 4, 300, 25, 8, 8, 0, 6);

    private static final List<Scenario> ALL = List.of(
            MIXED,
            new Scenario(
                    "commits",
                    "many small commits, and nothing else",
                    Durability.SYNC,
                    2,
                    false,
                    50,
                    8,
                    1,
                    20,
                    10,
                    0,
                    0,
                    0,
                    0),
            new Scenario(
                    "values",
                    "values of up to 9000 bytes, across pages and sectors",
                    Durability.SYNC,
                    2,
                    false,
                    14,
                    6,
                    2,
                    9000,
                    15,
                    10,
                    0,
                    0,
                    0),
            new Scenario(
                    "batches",
                    "batches of up to 30 changes",
                    Durability.SYNC,
                    2,
                    false,
                    20,
                    40,
                    30,
                    60,
                    30,
                    10,
                    0,
                    0,
                    0),
            new Scenario(
                    "flushes",
                    "a flush after every other commit",
                    Durability.SYNC,
                    2,
                    false,
                    20,
                    8,
                    2,
                    100,
                    25,
                    50,
                    0,
                    0,
                    0),
            new Scenario(
                    "compactions",
                    "flushes, and compactions of all that there is",
                    Durability.SYNC,
                    2,
                    false,
                    25,
                    16,
                    3,
                    900,
                    25,
                    35,
                    0,
                    0,
                    10),
            new Scenario(
                    "deletes", "most changes are deletes", Durability.SYNC, 2, false, 30, 10, 3, 200, 65, 15, 0, 0, 0),
            new Scenario(
                    "checkpoint",
                    "checkpoints between the commits",
                    Durability.SYNC,
                    2,
                    false,
                    15,
                    8,
                    2,
                    150,
                    20,
                    10,
                    0,
                    25,
                    0),
            new Scenario(
                    "reopen",
                    "closed and opened after every few commits",
                    Durability.SYNC,
                    9,
                    false,
                    4,
                    8,
                    3,
                    150,
                    25,
                    5,
                    0,
                    0,
                    0),
            new Scenario(
                    "kills", "every life ends with kill -9", Durability.SYNC, 7, true, 6, 8, 3, 300, 25, 10, 0, 0, 8),
            new Scenario(
                    "memtable",
                    "memtables fill up by themselves, again and again",
                    Durability.SYNC,
                    2,
                    false,
                    35,
                    10,
                    2,
                    1500,
                    15,
                    0,
                    0,
                    0,
                    0),
            new Scenario(
                    "unforced",
                    "mode os: nothing is forced but by flush and sync",
                    Durability.OS,
                    3,
                    true,
                    15,
                    10,
                    3,
                    300,
                    25,
                    8,
                    12,
                    0,
                    8),
            new Scenario(
                    "unlogged",
                    "mode none: there is no log",
                    Durability.NONE,
                    3,
                    false,
                    15,
                    10,
                    3,
                    300,
                    25,
                    12,
                    12,
                    0,
                    0));

    /** Returns all scenarios. The first is the default. */
    public static List<Scenario> all() {
        return ALL;
    }

    /** Returns the default scenario with the given durability mode. */
    static Scenario mixed(Durability durability) {
        return MIXED.with(durability);
    }

    /** Returns the named scenario, or throws an {@link IllegalArgumentException} that lists the valid names. */
    public static Scenario named(String name) {
        return ALL.stream()
                .filter(scenario -> scenario.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no such scenario: scenario=" + name
                        + "; there are " + ALL.stream().map(Scenario::name).collect(Collectors.joining(", "))));
    }

    private Scenario with(Durability other) {
        return new Scenario(
                name,
                description,
                other,
                lives,
                killed,
                commits,
                keys,
                changes,
                valueBytes,
                deletePercent,
                flushPercent,
                syncPercent,
                checkpointPercent,
                compactPercent);
    }

    long memtableBytes() {
        return StoreOptions.MIN_MEMTABLE_BYTES;
    }
}
