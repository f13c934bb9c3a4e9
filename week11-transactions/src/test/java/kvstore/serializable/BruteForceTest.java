package kvstore.serializable;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import kvstore.repeat.LongTest;
import kvstore.serializable.Operation.Append;
import kvstore.serializable.Operation.Delete;
import kvstore.serializable.Operation.Put;
import kvstore.serializable.Operation.Read;
import kvstore.serializable.Transaction.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the checker with the definition of strict serializability, by trying every order of small histories. */
class BruteForceTest {
    private static final List<Set<String>> KEY_SETS = List.of(Set.of(), Set.of("x"), Set.of("y"), Set.of("x", "y"));

    /** The writes of a history. Each kind includes the earlier ones. */
    enum Writes {
        APPENDS,
        PUTS_AND_DELETES,
        TTLS
    }

    @Test
    void checkerAgreesWithTryingEveryOrder() {
        compare(500, Writes.APPENDS);
    }

    @ParameterizedTest
    @EnumSource(names = {"PUTS_AND_DELETES", "TTLS"})
    void searchAgreesWithTryingEveryOrder(Writes writes) {
        compare(500, writes);
    }

    @ParameterizedTest
    @EnumSource
    @LongTest
    void checkerAgreesWithTryingEveryOrderOnManyHistories(Writes writes) {
        compare(100_000, writes);
    }

    private static void compare(int histories, Writes writes) {
        Random random = new Random(1);
        int valid = 0;
        for (int i = 0; i < histories; i++) {
            List<Transaction> history = randomHistory(random, writes);
            Report report = Serializability.check(history);

            boolean expected = hasSerialOrder(history, Map.of());
            if (expected || writes != Writes.TTLS || !hasConcurrentReader(history)) {
                assertThat(report.isValid()).as("%s%n%s", history, report).isEqualTo(expected);
            }
            valid += report.isValid() ? 1 : 0;
        }
        assertThat(valid).as("both verdicts are common").isBetween(histories / 5, histories * 4 / 5);
    }

    /** Returns whether expiry may excuse the history: it needs a reader of an absent key beside another transaction. */
    private static boolean hasConcurrentReader(List<Transaction> history) {
        return history.stream()
                .filter(each -> !each.writes()
                        && each.operations().stream()
                                .anyMatch(read -> ((Read) read).values().isEmpty()))
                .anyMatch(reader -> history.stream()
                        .anyMatch(other -> other.id() != reader.id()
                                && other.start() <= reader.end()
                                && (other.end() >= reader.start() || other.outcome() == Outcome.UNKNOWN)));
    }

    /** Runs transactions serially, but with stale and corrupt reads, wrong outcomes, and inexact times. */
    private static List<Transaction> randomHistory(Random random, Writes writes) {
        List<Transaction> history = new ArrayList<>();
        List<Map<String, List<Long>>> states = new ArrayList<>(List.of(Map.of()));
        long nextValue = 1;
        for (int id = 2 + random.nextInt(5); id > 0; id--) {
            Map<String, List<Long>> latest = expire(
                    states.get(states.size() - 1), writes == Writes.TTLS ? KEY_SETS.get(random.nextInt(4)) : Set.of());
            Map<String, List<Long>> snapshot =
                    new HashMap<>(random.nextInt(3) == 0 ? states.get(random.nextInt(states.size())) : latest);
            List<Operation> operations = new ArrayList<>();
            for (int count = 1 + random.nextInt(4); count > 0; count--) {
                String key = random.nextBoolean() ? "x" : "y";
                if (random.nextBoolean()) {
                    Operation write = randomWrite(key, nextValue++, writes, random);
                    if (writes == Writes.TTLS && write instanceof Append) {
                        operations.add(new Read(key, snapshot.getOrDefault(key, List.of())));
                    }
                    operations.add(write);
                    apply(write, latest);
                    apply(write, snapshot);
                } else {
                    operations.add(new Read(key, sometimesCorrupt(snapshot.getOrDefault(key, List.of()), random)));
                }
            }
            Outcome outcome = random.nextInt(5) > 0
                    ? Outcome.COMMITTED
                    : random.nextBoolean() ? Outcome.ABORTED : Outcome.UNKNOWN;
            if (random.nextInt(10) < (outcome == Outcome.COMMITTED ? 9 : outcome == Outcome.UNKNOWN ? 5 : 1)) {
                states.add(latest);
            }
            long start = 2L * history.size() - random.nextInt(8);
            history.add(new Transaction(id, outcome, start, start + random.nextInt(10), operations));
        }
        return history;
    }

    /** A value with a TTL is negative, so that a state needs only lists. */
    private static Operation randomWrite(String key, long value, Writes writes, Random random) {
        return switch (writes == Writes.APPENDS ? 0 : random.nextInt(writes == Writes.TTLS ? 5 : 3)) {
            case 0 -> new Append(key, value);
            case 1 -> new Delete(key);
            case 2 -> new Put(key, value, false);
            default -> new Put(key, -value, true);
        };
    }

    /** Returns a copy of the state without those of the keys whose last write had a TTL. */
    private static Map<String, List<Long>> expire(Map<String, List<Long>> state, Set<String> keys) {
        Map<String, List<Long>> after = new HashMap<>(state);
        keys.forEach(key -> after.computeIfPresent(key, (same, list) -> list.get(list.size() - 1) < 0 ? null : list));
        return after;
    }

    private static List<Long> sometimesCorrupt(List<Long> values, Random random) {
        List<Long> result = new ArrayList<>(values);
        switch (random.nextInt(40)) {
            case 0 -> Collections.shuffle(result, random);
            case 1 -> result.removeIf(value -> random.nextBoolean());
            case 2 -> result.add(1L + random.nextInt(8));
            default -> {}
        }
        return result;
    }

    private static boolean hasSerialOrder(List<Transaction> remaining, Map<String, List<Long>> state) {
        if (remaining.stream().noneMatch(each -> each.outcome() == Outcome.COMMITTED)) {
            return true;
        }
        return KEY_SETS.stream()
                .map(keys -> expire(state, keys))
                .distinct()
                .anyMatch(each -> canContinue(remaining, each));
    }

    private static boolean canContinue(List<Transaction> remaining, Map<String, List<Long>> state) {
        for (Transaction next : remaining) {
            Map<String, List<Long>> after = new HashMap<>(state);
            if (next.outcome() != Outcome.ABORTED
                    && remaining.stream()
                            .noneMatch(each -> each.outcome() == Outcome.COMMITTED && each.end() < next.start())
                    && next.operations().stream().allMatch(operation -> apply(operation, after))
                    && hasSerialOrder(
                            remaining.stream()
                                    .filter(each -> each.id() != next.id())
                                    .toList(),
                            after)) {
                return true;
            }
        }
        return false;
    }

    /** Returns false for a read that does not match the state. */
    private static boolean apply(Operation operation, Map<String, List<Long>> state) {
        List<Long> list = new ArrayList<>(state.getOrDefault(operation.key(), List.of()));
        switch (operation) {
            case Append(String key, long value) -> {
                list.add(value);
                state.put(key, list);
            }
            case Put(String key, long value, boolean _) -> state.put(key, List.of(value));
            case Delete(String key) -> state.remove(key);
            case Read(String _, List<Long> values) -> {
                return list.equals(values);
            }
            default -> throw new AssertionError(operation);
        }
        return true;
    }
}
