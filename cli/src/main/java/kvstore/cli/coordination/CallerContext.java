package kvstore.cli.coordination;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives a child process the streams, locale and pipes that it would have if the caller of {@code kv} had started it. */
final class CallerContext {
    /** The value that {@code LC_ALL} had before the launcher replaced it; empty if it had none. */
    private static final String LC_ALL_PROPERTY = "kv.callerLcAll";

    /** The name that a shell substitutes for {@code <(…)} or {@code >(…)}, alone or as an option's value. */
    private static final Pattern DESCRIPTOR = Pattern.compile("(.*=|)/(?:dev|proc/self)/fd/([3-9]|[1-9][0-9]+)");

    private CallerContext() {}

    static ProcessBuilder builderOf(List<String> command) throws IOException {
        List<String> arguments = new ArrayList<>();
        for (String argument : command) {
            arguments.add(withReachablePipe(argument));
        }
        ProcessBuilder builder = new ProcessBuilder(arguments).inheritIO();
        switch (System.getProperty(LC_ALL_PROPERTY)) {
            case null -> {}
            case "" -> builder.environment().remove("LC_ALL");
            case String locale -> builder.environment().put("LC_ALL", locale);
        }
        return builder;
    }

    /**
     * Java closes every descriptor above 2 in a child, but on Linux the child can open this process's. Only pipes
     * qualify, because a wrong number must not name one of the JVM's files.
     */
    private static String withReachablePipe(String argument) throws IOException {
        Matcher descriptor = DESCRIPTOR.matcher(argument);
        if (!descriptor.matches()) {
            return argument;
        }
        Path own = Path.of("/proc", Long.toString(ProcessHandle.current().pid()), "fd", descriptor.group(2));
        boolean isPipe = Files.isSymbolicLink(own)
                && Files.readSymbolicLink(own).toString().startsWith("pipe:");
        return isPipe ? descriptor.group(1) + own : argument;
    }
}
