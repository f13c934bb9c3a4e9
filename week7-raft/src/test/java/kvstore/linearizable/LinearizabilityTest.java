package kvstore.linearizable;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import kvstore.repeat.GateTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the checker itself on constructed histories, both linearizable and not. */
class LinearizabilityTest {
    private static final @Nullable String NONE = null;

    private final Map<String, String> initial = new TreeMap<>();
    private final List<Event> events = new ArrayList<>();

    @Test
    void sequentialHistoryIsLinearizable() {
        write(1, 2, "k", "1");
        read(3, 4, "k", "1");
        write(5, 6, "k", NONE);
        read(7, 8, "k", NONE);

        assertRight();
    }

    @Test
    void staleReadOfASimulationIsShownWithItsSteps() {
        write(3, 7, "k", "1");
        read(9, 12, "k", NONE);

        assertThat(Linearizability.violationInSteps(new History(initial, events)))
                .hasValueSatisfying(text -> assertThat(text).contains("step 3 – step 7", "step 9 – step 12"));
    }

    @Test
    void initialStateIsVisible() {
        initial.put("k", "0");
        read(1, 2, "k", "0");

        assertRight();
    }

    @Test
    void readConcurrentWithAWriteMaySeeEitherValue() {
        initial.put("k", "0");
        write(1, 10, "k", "1");
        read(2, 3, "k", "0");
        read(4, 5, "k", "1");

        assertRight();
    }

    @Test
    void laterReadMayNotSeeAnOlderValue() {
        initial.put("k", "0");
        write(1, 10, "k", "1");
        read(2, 3, "k", "1");
        read(4, 5, "k", "0");

        assertWrong("key k alone");
    }

    @Test
    void aStaleReadIsFound() {
        write(1, 2, "k", "1");
        write(3, 4, "k", "2");
        read(5, 6, "k", "1");

        assertWrong("key k alone", "read saw k=1");
    }

    @Test
    void aLostUpdateIsFound() {
        write(1, 2, "k", "1");
        read(3, 4, "k", NONE);

        assertWrong("key k alone");
    }

    @Test
    void revertedDeletionIsDetected() {
        initial.put("k", "0");
        write(1, 2, "k", NONE);
        read(3, 4, "k", "0");

        assertWrong("key k alone");
    }

    @Test
    void aReadFromTheFutureIsFound() {
        read(1, 2, "k", "1");
        write(3, 4, "k", "1");

        assertWrong("key k alone");
    }

    @Test
    void neverWrittenValueIsDetected() {
        write(1, 4, "k", "1");
        read(2, 3, "k", "invented");

        assertWrong("key k alone");
    }

    @Test
    void twoReadersMayNotDisagreeAboutTheOrderOfTwoWrites() {
        write(1, 10, "k", "1");
        write(1, 10, "k", "2");
        read(11, 12, "k", "1");
        read(13, 14, "k", "2");

        assertWrong("key k alone");
    }

    @Test
    void atomicBatchIsLinearizable() {
        write(1, 4, "a", "1", "b", "1");
        read(2, 3, "a", "1", "b", "1");

        assertRight();
    }

    @Test
    void tornBatchIsDetectedEvenIfEachKeyIsLinearizable() {
        write(1, 6, "a", "1", "b", "1");
        read(2, 3, "a", "1");
        read(4, 5, "b", NONE);

        assertWrong("no order of whole batches", "a=1 b=1");
    }

    @Test
    void scanThatMixesTwoStatesIsDetected() {
        write(1, 2, "a", "1");
        write(3, 4, "b", "1");
        read(0, 5, "a", NONE, "b", "1");

        assertWrong("no order of whole batches");
    }

    @Test
    void scanMayLinearizeAnywhereInItsInterval() {
        write(1, 2, "a", "1");
        write(3, 4, "b", "1");
        read(0, 5, "a", "1", "b", NONE);
        read(0, 5, "a", NONE, "b", NONE);

        assertRight();
    }

    @Test
    void twoScansMayNotSeeTwoWritesInDifferentOrders() {
        write(1, 10, "a", "1");
        write(1, 10, "b", "1");
        read(2, 9, "a", "1", "b", NONE);
        read(2, 9, "a", NONE, "b", "1");

        assertWrong("no order of whole batches");
    }

    @Test
    void writeOfUnknownOutcomeMayOrMayNotTakeEffect() {
        write(1, Event.NEVER, "k", "1");
        read(2, 3, "k", NONE);
        write(4, Event.NEVER, "k", "2");
        read(5, 6, "k", "2");
        read(7, 8, "k", "1");

        assertRight();
    }

    @Test
    void writeOfUnknownOutcomeTakesEffectAtMostOnce() {
        write(1, Event.NEVER, "k", "1");
        read(2, 3, "k", "1");
        write(4, 5, "k", "2");
        read(6, 7, "k", "2");
        read(8, 9, "k", "1");

        assertWrong("key k alone");
    }

    @Test
    void compareAndSetReplacesTheExpectedValue() {
        write(1, 2, "k", "1");
        swap(3, 4, "1", "2");
        read(5, 6, "k", "2");

        assertRight();
    }

    @Test
    void onlyOneCompareAndSetOfTheSameValueCanSucceed() {
        write(1, 2, "k", "1");
        swap(3, 10, "1", "2");
        swap(3, 10, "1", "3");

        assertWrong("key k alone", "swap k=2 in place of k=1", "swap k=3 in place of k=1");
    }

    @Test
    void compareAndSetMayFailOnlyIfTheValueCanDiffer() {
        write(1, 2, "k", "1");
        write(3, 10, "k", "2");
        refused(4, 5, "1");
        assertRight();

        refused(11, 12, "2");
        assertWrong("key k alone", "swap did not see k=2");
    }

    @Test
    void compareAndSetOfUnknownOutcomeStillNeedsTheExpectedValue() {
        write(1, 2, "k", "1");
        swap(3, Event.NEVER, "1", "2");
        read(4, 5, "k", "1");
        read(6, 7, "k", "2");
        assertRight();

        write(8, 9, "k", "3");
        read(10, 11, "k", "2");
        assertWrong("key k alone");
    }

    /** No read returns the first write's value: only the rejected compare-and-set depends on it. */
    @Test
    void counterexampleKeepsTheWriteThatAFailedCompareAndSetDependsOn() {
        write(1, 2, "k", "1");
        refused(3, 4, "2");
        write(5, 6, "k", "2");
        refused(7, 8, "2");
        read(9, 10, "k", "2");

        History small =
                Linearizability.counterexample(new History(initial, events)).orElseThrow();

        assertThat(small.events()).containsExactly(events.get(2), events.get(3));
    }

    /**
     * Sequential swaps are linearizable by construction. Inverting the outcome of one swap makes the history invalid,
     * unless another call overlaps it.
     */
    @Test
    @GateTest
    void sequentialCompareAndSetHistoriesMatchTheModel() {
        for (int seed = 0; seed < 300; seed++) {
            events.clear();
            Random random = new Random(seed);
            @Nullable String value = null;
            for (int i = 0; i < 30; i++) {
                String from = "" + random.nextInt(3);
                String to = "" + random.nextInt(3);
                if (random.nextInt(3) == 0) {
                    write(10L * i, 10L * i + 5, "k", to);
                    value = to;
                } else if (from.equals(value)) {
                    swap(10L * i, 10L * i + 5, from, to);
                    value = to;
                } else {
                    refused(10L * i, 10L * i + 5, from);
                }
            }
            assertRight();

            refused(300, 305, String.valueOf(value));
            assertWrong("key k alone");
        }
    }

    @Test
    void checkIsFastWithManyConcurrentWriters() {
        for (int i = 0; i < 200; i++) {
            write(10L * i, 10L * i + 75, "k" + i % 3, "" + i);
        }
        read(3000, 3001, "k0", "198", "k1", "199", "k2", "197");

        assertRight();
    }

    /** These histories are linearizable by construction: each call takes effect at its assigned linearization point. */
    @Test
    void historiesOfALockedMapAreLinearizable() {
        for (int seed = 0; seed < 300; seed++) {
            events.clear();
            Random random = new Random(seed);
            Map<String, @Nullable String> map = new TreeMap<>();
            for (int i = 0; i < 60; i++) {
                long moment = 10L * i;
                long called = moment - random.nextInt(60);
                long returned = moment + random.nextInt(60);
                String key = "k" + random.nextInt(4);
                String other = "k" + random.nextInt(4);
                if (random.nextBoolean()) {
                    Map<String, @Nullable String> written = new TreeMap<>();
                    written.put(key, random.nextInt(4) == 0 ? null : "v" + i);
                    written.put(other, "w" + i);
                    map.putAll(written);
                    add(Event.Kind.WRITE, called, returned, written);
                } else {
                    Map<String, @Nullable String> seen = new TreeMap<>();
                    seen.put(key, map.get(key));
                    seen.put(other, map.get(other));
                    add(Event.Kind.READ, called, returned, seen);
                }
            }
            assertRight();
        }
    }

    private void write(long called, long returned, @Nullable String... entries) {
        add(Event.Kind.WRITE, called, returned, mapOf(entries));
    }

    private void read(long called, long returned, @Nullable String... entries) {
        add(Event.Kind.READ, called, returned, mapOf(entries));
    }

    private void swap(long called, long returned, String from, String to) {
        events.add(
                new Event(events.size(), "swap", Event.Kind.SWAP, mapOf("k", to), mapOf("k", from), called, returned));
    }

    private void refused(long called, long returned, String from) {
        events.add(new Event(events.size(), "swap", Event.Kind.REFUSED, mapOf("k", from), called, returned));
    }

    private void add(Event.Kind kind, long called, long returned, Map<String, @Nullable String> entries) {
        String call = kind == Event.Kind.WRITE ? "write" : "read";
        events.add(new Event(events.size(), call, kind, entries, called, returned));
    }

    private static Map<String, @Nullable String> mapOf(@Nullable String... entries) {
        Map<String, @Nullable String> map = new TreeMap<>();
        for (int i = 0; i < entries.length; i += 2) {
            map.put(String.valueOf(entries[i]), entries[i + 1]);
        }
        return map;
    }

    private void assertRight() {
        assertThat(Linearizability.violation(new History(initial, events))).isEmpty();
    }

    private void assertWrong(String... words) {
        assertThat(Linearizability.violation(new History(initial, events)))
                .hasValueSatisfying(violation -> assertThat(violation).contains(words));
    }
}
