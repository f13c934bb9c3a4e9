package kvstore.fork;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Uses real assertions, because the text depends on how AssertJ prints values. */
class FailureTextTest {
    private static final List<Pair> PAIRS =
            IntStream.range(0, 100).mapToObj(i -> new Pair(i, 0)).toList();

    private record Pair(int key, int value) {}

    private static String textOf(ThrowingCallable assertion) {
        return FailureText.of(catchThrowable(assertion));
    }

    @Test
    void longListsShowTheirFirstDifferenceAndTheDescription() {
        List<Pair> swapped = new ArrayList<>(PAIRS);
        Collections.swap(swapped, 70, 90);

        assertThat(List.of(
                        textOf(() -> assertThat(swapped).as("scan").isEqualTo(PAIRS)),
                        textOf(() -> assertThat(swapped).as("scan").containsExactlyElementsOf(PAIRS))))
                .allSatisfy(text -> assertThat(text)
                        .containsSubsequence(
                                "[scan]",
                                "at index 70",
                                "after: Pair[key=69",
                                "expected: Pair[key=70",
                                "but was: Pair[key=90")
                        .hasLineCount(5));
    }

    @Test
    void framesOfTheDiskDoNotHideTheCallersLine() {
        Exception failure = new IllegalStateException("the file exists");
        failure.setStackTrace(Stream.of(
                        "io.sim.SimulatedDisk",
                        "io.sim.SimulatedDisk",
                        "io.ForwardingDisk",
                        "simple.check.MeteredDisk",
                        "own.lsm.Run")
                .map(name -> new StackTraceElement("kvstore." + name, "create", "Run.java", 7))
                .toArray(StackTraceElement[]::new));

        assertThat(FailureText.of(failure).lines().skip(1))
                .containsExactly("  at kvstore.own.lsm.Run.create(Run.java:7)");
    }

    @Test
    void descriptionOfSeveralLinesIsKept() {
        assertThat(textOf(() -> assertThat(PAIRS.subList(0, 99))
                        .as("scan [a] after\n  a crash")
                        .isEqualTo(PAIRS)))
                .containsSubsequence("scan [a] after", "a crash", "but was: (the end)");
    }

    @Test
    void listThatEndsEarlyShowsTheMissingElement() {
        for (int size : new int[] {0, 2, 99}) {
            assertThat(textOf(() -> assertThat(PAIRS.subList(0, size)).containsExactlyElementsOf(PAIRS)))
                    .contains("size 100, actual size " + size, "expected: " + PAIRS.get(size), "but was: (the end)");
        }
    }

    @Test
    void longArraysShowTheFirstDifferentByte() {
        byte[] bytes = new byte[500];
        bytes[321] = 7;

        assertThat(textOf(() -> assertThat(bytes).isEqualTo(new byte[500]))).contains("at index 321", "but was: 7");
    }

    @Test
    void longTextsShowTheSurroundingsOfTheDifference() {
        String padding = "x".repeat(1_000);

        assertThat(textOf(() -> assertThat(padding + "\n" + padding).isEqualTo(padding + "\r\n" + padding)))
                .containsSubsequence("expected: ...x", "x\\r\\nx", "but was: ...x", "x\\nx")
                .hasSizeLessThan(300);
    }

    @Test
    void shortValuesAreShownWhole() {
        assertThat(textOf(() -> assertThat(List.of(1, 2)).isEqualTo(List.of(1, 3))))
                .contains("[1, 3]", "[1, 2]");
    }

    @Test
    void longListDoesNotHideTheRestOfAnotherAssertion() {
        assertThat(textOf(() -> assertThat(PAIRS).contains(new Pair(-1, 0))))
                .containsSubsequence("[96 elements omitted]", "key=-1");
    }
}
