package kvstore.fork;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.presentation.StandardRepresentation;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.ValueWrapper;

/** Formats a test failure as its message and the top stack frames in project code. */
final class FailureText {
    private static final int FRAMES = 4;
    private static final int MAX_LINES = 60;

    /** The number of elements that are shown at the start of a long list. */
    private static final int KEPT_ELEMENTS = 3;

    /** Omits the test tools and the disk, whose frames would take the place of the caller's. */
    private static final Pattern OWN_CODE =
            Pattern.compile("kvstore\\.(?!(repeat|fork|io|directory|simple\\.check)\\.)");

    private FailureText() {}

    @SuppressWarnings("ReferenceEquality") // follows a chain of objects
    static String of(@Nullable Throwable failure) {
        if (failure == null) {
            return "it failed and did not say why";
        }
        List<String> lines = new ArrayList<>();
        String message = failure.getMessage();
        String said = failure instanceof AssertionError && message != null ? message : failure.toString();
        Throwable origin = failure;
        while (origin.getCause() != null && origin.getCause() != origin) {
            origin = origin.getCause();
        }
        withShortLists(withFirstDifference(said, origin)).stream()
                .limit(MAX_LINES)
                .forEach(lines::add);
        if (origin != failure && !said.contains(String.valueOf(origin.getMessage()))) {
            lines.add("because of " + origin);
        }
        lines.addAll(frames(origin.getStackTrace()));
        return String.join("\n", lines);
    }

    /** Replaces two long values with their first difference, and keeps the assertion's description and any context. */
    private static String withFirstDifference(String message, Throwable origin) {
        if (!(origin instanceof AssertionFailedError unequal)
                || !unequal.isExpectedDefined()
                || !unequal.isActualDefined()) {
            return message;
        }
        String values = String.valueOf(unequal.getMessage()).replaceFirst("(?s)^\\[.*?\\] (?=\\R)|^\\[\\V*\\] ", "");
        return FirstDifference.between(textOf(unequal.getExpected()), textOf(unequal.getActual()))
                .map(difference -> message.replace(values, "\n" + difference))
                .orElse(message);
    }

    private static String textOf(ValueWrapper value) {
        return value.getEphemeralValue() instanceof String text
                ? text
                : String.valueOf(StandardRepresentation.STANDARD_REPRESENTATION.toStringOf(value.getEphemeralValue()));
    }

    /** Omits the middle of each list that has a line per element, so that the text after it stays visible. */
    private static List<String> withShortLists(String message) {
        List<String> lines = new ArrayList<>();
        List<String> elements = new ArrayList<>();
        for (String line : message.lines().toList()) {
            if (line.endsWith(",")) {
                elements.add(line);
                continue;
            }
            if (elements.size() > 2 * KEPT_ELEMENTS) {
                lines.addAll(elements.subList(0, KEPT_ELEMENTS));
                lines.add("    [" + (elements.size() - KEPT_ELEMENTS) + " elements omitted]");
            } else {
                lines.addAll(elements);
            }
            elements.clear();
            lines.add(line);
        }
        lines.addAll(elements);
        return lines;
    }

    static String ofExhaustedHeap(OutOfMemoryError error) {
        return "the test ran out of memory. Look for a loop or an iterator that never ends, or an unchecked array length.\n"
                + of(error);
    }

    /** Describes a test that timed out. */
    static String ofEndless(long limitMillis, Thread test) {
        boolean runs = test.getState() == Thread.State.RUNNABLE;
        List<String> lines = new ArrayList<>();
        lines.add((runs ? "still running" : "blocked") + " after " + limitMillis / 1000 + " s");
        lines.addAll(frames(test.getStackTrace()));
        return String.join("\n", lines);
    }

    static String ofDeadlock(long idleMillis, Thread test) {
        return "blocked: no thread has made progress for " + idleMillis / 1000 + " s\n"
                + String.join("\n", frames(test.getStackTrace()));
    }

    static boolean callsExit(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .anyMatch(frame -> frame.getClassName().equals("java.lang.Runtime")
                        && frame.getMethodName().equals("exit"));
    }

    /** Describes a test that called {@code System.exit}. */
    static String ofExit(StackTraceElement[] stack) {
        List<String> lines = new ArrayList<>();
        lines.add("the test terminated the JVM: System.exit was called");
        lines.addAll(frames(stack));
        return String.join("\n", lines);
    }

    private static List<String> frames(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .filter(frame -> OWN_CODE.matcher(frame.getClassName()).lookingAt())
                .limit(FRAMES)
                .map(frame -> "  at " + frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName()
                        + ":" + frame.getLineNumber() + ")")
                .collect(Collectors.toList());
    }
}
