package kvstore.serializable;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import kvstore.repeat.LongTest;
import kvstore.serializable.Operation.Append;
import kvstore.serializable.Operation.Read;
import kvstore.serializable.Transaction.Outcome;
import org.junit.jupiter.api.Test;

/** Compares the checker with the definition of strict serializability, by trying every order of small histories. */
class BruteForceTest {
    @Test
    void checkerAgreesWithTryingEveryOrder() {
        compare(500);
    }

    @Test
    @LongTest
    void checkerAgreesWithTryingEveryOrderOnManyHistories() {
        compare(100_000);
    }

    private static void compare(int histories) {
        Random random = new Random(1);
        int valid = 0;
        for (int i = 0; i < histories; i++) {
            List<Transaction> history = randomHistory(random);
            Report report = Serializability.check(history);

            assertThat(report.isValid()).as("%s%n%s", history, report).isEqualTo(hasSerialOrder(history, Map.of()));
            valid += report.isValid() ? 1 : 0;
        }
        assertThat(valid).as("both verdicts are common").isBetween(histories / 5, histories * 4 / 5);
    }

    /** Runs transactions serially, but with stale and corrupt reads, wrong outcomes, and inexact times. */
    private static List<Transaction> randomHistory(Random random) {
        List<Transaction> history = new ArrayList<>();
        List<Map<String, List<Long>>> states = new ArrayList<>(List.of(Map.of()));
        long nextValue = 1;
        for (int id = 2 + random.nextInt(5); id > 0; id--) {
            Map<String, List<Long>> latest = new HashMap<>(states.get(states.size() - 1));
            Map<String, List<Long>> snapshot =
                    new HashMap<>(random.nextInt(3) == 0 ? states.get(random.nextInt(states.size())) : latest);
            List<Operation> operations = new ArrayList<>();
            for (int count = 1 + random.nextInt(4); count > 0; count--) {
                String key = random.nextBoolean() ? "x" : "y";
                if (random.nextBoolean()) {
                    Append append = new Append(key, nextValue++);
                    operations.add(append);
                    apply(append, latest);
                    apply(append, snapshot);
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
        if (operation instanceof Append append) {
            list.add(append.value());
            state.put(append.key(), list);
            return true;
        }
        return list.equals(((Read) operation).values());
    }
}
