package kvstore.fork;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats a test failure as its message and the top stack frames in project code. */
final class FailureText {
    private static final int FRAMES = 4;
    private static final int MAX_LINES = 60;

    private FailureText() {}

    static String of(@Nullable Throwable failure) {
        if (failure == null) {
            return "it failed and did not say why";
        }
        List<String> lines = new ArrayList<>();
        String message = failure.getMessage();
        String said = failure instanceof AssertionError && message != null ? message : failure.toString();
        said.lines().limit(MAX_LINES).forEach(lines::add);
        Throwable origin = failure;
        while (origin.getCause() != null && origin.getCause() != origin) {
            origin = origin.getCause();
        }
        if (origin != failure && !said.contains(String.valueOf(origin.getMessage()))) {
            lines.add("because of " + origin);
        }
        lines.addAll(frames(origin.getStackTrace()));
        return String.join("\n", lines);
    }

    /** Describes a test that timed out. */
    static String ofEndless(long limitMillis, Thread test) {
        boolean runs = test.getState() == Thread.State.RUNNABLE;
        List<String> lines = new ArrayList<>();
        lines.add((runs ? "still running" : "blocked") + " after " + limitMillis / 1000 + " s");
        lines.addAll(frames(test.getStackTrace()));
        return String.join("\n", lines);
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
                .filter(frame -> frame.getClassName().startsWith("kvstore.")
                        && !frame.getClassName().startsWith("kvstore.repeat.")
                        && !frame.getClassName().startsWith("kvstore.fork."))
                .limit(FRAMES)
                .map(frame -> "  at " + frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName()
                        + ":" + frame.getLineNumber() + ")")
                .collect(Collectors.toList());
    }
}
