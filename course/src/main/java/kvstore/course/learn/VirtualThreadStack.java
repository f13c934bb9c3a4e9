package kvstore.course.learn;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The stack of a virtual thread. The JDK lists virtual threads only in a thread dump, which it writes to a file.
 *
 * @param carrier the ID of the platform thread on which it is running, if any
 */
record VirtualThreadStack(String name, OptionalLong carrier, List<StackTraceElement> frames) {
    /** Matches {@code java.base/java.lang.Thread.run(Thread.java:1474)}. */
    private static final Pattern FRAME = Pattern.compile("(?:[^(]*/)?([^(]+)\\.([^.(]+)\\((.*?)(?::([0-9]+))?\\)");

    /** Returns the stacks of all virtual threads of this JVM. */
    static List<VirtualThreadStack> all() throws IOException {
        Path directory = Files.createTempDirectory("kv-threads").toAbsolutePath();
        Path file = directory.resolve("threads.json");
        try {
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .dumpThreads(file.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.JSON);
            JsonObject dump = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
            return dump.getAsJsonObject("threadDump").getAsJsonArray("threadContainers").asList().stream()
                    .flatMap(container -> container.getAsJsonObject().getAsJsonArray("threads").asList().stream())
                    .map(JsonElement::getAsJsonObject)
                    .filter(thread -> thread.has("virtual"))
                    .map(VirtualThreadStack::of)
                    .toList();
        } finally {
            Files.deleteIfExists(file);
            Files.delete(directory);
        }
    }

    private static VirtualThreadStack of(JsonObject thread) {
        return new VirtualThreadStack(
                thread.get("name").getAsString(),
                thread.has("carrier") ? OptionalLong.of(thread.get("carrier").getAsLong()) : OptionalLong.empty(),
                thread.getAsJsonArray("stack").asList().stream()
                        .map(frame -> FRAME.matcher(frame.getAsString()))
                        .filter(Matcher::matches)
                        .map(frame -> new StackTraceElement(
                                frame.group(1),
                                frame.group(2),
                                frame.group(3),
                                frame.group(4) == null ? -1 : Integer.parseInt(frame.group(4))))
                        .toList());
    }
}
