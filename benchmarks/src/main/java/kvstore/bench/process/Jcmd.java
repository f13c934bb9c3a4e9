package kvstore.bench.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs diagnostic commands in another JVM. */
public final class Jcmd {
    private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

    private Jcmd() {}

    /** Pauses a JVM for a full garbage collection. */
    public static void collectGarbage(ProcessHandle jvm) throws IOException, InterruptedException {
        var _ = run(jvm, "GC.run");
    }

    /** Returns the size of a JVM's reachable objects, measured in the pause of a full garbage collection. */
    public static long liveHeapBytes(ProcessHandle jvm) throws IOException, InterruptedException {
        String histogram = run(jvm, "GC.class_histogram");
        Matcher total = HISTOGRAM_TOTAL.matcher(histogram);
        if (!total.find()) {
            throw new IOException("jcmd printed no class histogram: " + histogram);
        }
        return Long.parseLong(total.group(1));
    }

    private static String run(ProcessHandle jvm, String command) throws IOException, InterruptedException {
        String program = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        return Program.of(program, Long.toString(jvm.pid()), command).output();
    }
}
