package kvstore.course.distributed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import jdk.jfr.consumer.EventStream;

/**
 * Counts the fsyncs and socket writes of other JVMs with Java Flight Recorder. The JDK emits both events itself, so the
 * counts need no help from the code that runs there.
 */
final class Recordings {
    private static final String FSYNC = "jdk.FileForce";
    private static final String MESSAGE = "jdk.SocketWrite";

    /** Records in a subdirectory of the JVM's temporary directory. */
    static final List<String> JAVA_OPTIONS =
            List.of("-XX:StartFlightRecording:settings=none," + always(FSYNC) + "," + always(MESSAGE));

    record Counts(long fsyncs, long messages) {}

    private Recordings() {}

    private static String always(String event) {
        return "+" + event + "#enabled=true,+" + event + "#stackTrace=false";
    }

    /**
     * Counts the events of a period, in all running JVMs that share a temporary directory.
     *
     * @throws IOException unless each of the JVMs has recorded the whole period
     */
    static Counts count(Path temporary, int jvms, Instant start, Instant end) throws IOException {
        List<Path> repositories;
        try (Stream<Path> files = Files.list(temporary)) {
            repositories = files.filter(file -> file.toString().matches(".*[0-9]{4}(_[0-9]+){6}"))
                    .toList();
        }
        if (repositories.size() != jvms) {
            throw new IOException("Java Flight Recorder runs in " + repositories.size() + " of " + jvms + " processes");
        }
        LongAdder fsyncs = new LongAdder();
        LongAdder messages = new LongAdder();
        for (Path repository : repositories) {
            try (EventStream events = EventStream.openRepository(repository)) {
                CompletableFuture<Boolean> ended = new CompletableFuture<>();
                events.setStartTime(start);
                events.setEndTime(end);
                events.onEvent(FSYNC, _ -> fsyncs.increment());
                events.onEvent(MESSAGE, _ -> messages.increment());
                events.onClose(() -> ended.complete(true));
                events.startAsync();
                if (!ended.completeOnTimeout(false, Session.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                        .join()) {
                    throw new IOException("the recording of a process has ended early");
                }
            }
        }
        return new Counts(fsyncs.sum(), messages.sum());
    }
}
