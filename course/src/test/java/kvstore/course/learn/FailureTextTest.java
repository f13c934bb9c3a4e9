package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FailureTextTest {
    @Test
    void longLineIsWrappedWithAHangingIndent() {
        String line = "[" + "index=1, ".repeat(30) + "commit=0]";

        List<String> lines = FailureText.lines("  " + line, "  ", 1);

        assertThat(lines).hasSizeGreaterThan(1).allMatch(each -> each.length() <= FailureText.COLUMNS);
        assertThat(lines.get(0)).startsWith("    [index=1,");
        assertThat(lines.get(1)).startsWith("        index=1,");
        assertThat(String.join(" ", lines.stream().map(String::strip).toList())).isEqualTo(line);
    }

    @Test
    void veryLongLineKeepsOnlyItsEnds() {
        List<String> lines = FailureText.lines("first " + "0, ".repeat(10_000) + "last", "", 1);

        assertThat(lines).hasSizeLessThan(7);
        assertThat(String.join(" ", lines.stream().map(String::strip).toList()))
                .startsWith("first 0, ")
                .contains("[29610 characters omitted]")
                .endsWith("0, last");
    }

    @Test
    void stackFramesAndCommandsStayOnOneLine() {
        String frame = "  at kvstore.SomeTest." + "a".repeat(100) + "(SomeTest.java:1)";
        String command = "Replay: ./kv raft --mine --into '" + "a directory/".repeat(10) + "' --seed 1";

        assertThat(FailureText.lines(frame + "\n" + command, "", 2)).containsExactly(frame, command);
    }

    @Test
    void linesForMaintainersAreOmitted() {
        String message = "java.lang.AssertionError: wrong\n  promise: repetition 1 of 5\n  seed 1\n  again: mvn test";

        assertThat(FailureText.lines(message, "", 4)).containsExactly("wrong");
    }

    @Test
    void frameworkFramesAreDroppedAndTabsBecomeSpaces() {
        String message =
                "failed\n\tat kvstore.A.b(A.java:1)\n\tat org.junit.C.d(C.java:2)\n\tat java.base/java.util.E.f(E.java:3)";

        assertThat(FailureText.lines(message, "", 10)).containsExactly("failed", "  at kvstore.A.b(A.java:1)");
    }

    @Test
    void truncationIsVisible() {
        assertThat(FailureText.lines("a\nb\nc", "", 1)).containsExactly("a", "[more lines omitted]");
    }

    @Test
    void printedControlCharactersAreReplaced() {
        assertThat(FailureText.output("key\033[2J\nnext")).containsExactly("  | key?[2J", "  | next");
    }
}
