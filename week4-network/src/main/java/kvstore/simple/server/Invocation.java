package kvstore.simple.server;

import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command line of a server: a directory, a port, and for some programs a third argument. Each may be omitted. */
public record Invocation(Path directory, int port, Optional<String> extra) {
    private static final int DEFAULT_PORT = 7001;
    private static final int MIN_PORT = 1024;

    /** Leaves space for the ports that later weeks derive from the first one. */
    private static final int MAX_PORT = 65_300;

    /**
     * Parses the arguments, or prints the usage and exits. From then on, a failure of any thread terminates the process.
     *
     * @param extraName the name of the third argument, if the program has one
     */
    public static Invocation of(String[] args, String... extraName) {
        if (Thread.getDefaultUncaughtExceptionHandler() == null) { // a launcher may have its own
            Thread main = Thread.currentThread();
            Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> exit(failure, thread.equals(main)));
        }
        List<String> names = Stream.concat(Stream.of("DIRECTORY", "PORT"), Stream.of(extraName))
                .toList();
        if (args.length > names.size() || Stream.of(args).anyMatch(word -> word.isEmpty() || word.startsWith("-"))) {
            System.err.println(names.stream().collect(Collectors.joining("] [", "the arguments are: [", "]")));
            System.exit(2);
        }
        return new Invocation(
                Path.of(args.length > 0 ? args[0] : "data"),
                args.length > 1 ? parsePort(args[1]) : DEFAULT_PORT,
                Stream.of(args).skip(2).findFirst());
    }

    static int parsePort(String text) {
        int port = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
        if (port < MIN_PORT || port > MAX_PORT) {
            throw new IllegalArgumentException(
                    "the port is a number from " + MIN_PORT + " to " + MAX_PORT + ", not " + text);
        }
        return port;
    }

    /** Prints one line for an expected failure of the main thread, and the stack trace of any other. */
    private static void exit(Throwable failure, boolean isMain) {
        switch (failure) {
            case BindException e ->
                System.err.println("store: cannot listen (" + e.getMessage()
                        + "); stop the program that uses the port, or pass another directory and port");
            case IOException _, IllegalArgumentException _, UnsupportedOperationException _
            when isMain -> System.err.println("store: " + failure.getMessage());
            default -> failure.printStackTrace();
        }
        System.exit(1);
    }
}
