package kvstore.admin.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.io.internal.OperatingSystem;

/** The JVM options of a local node, read from the argument files that the launchers pass to {@code kv node}. */
final class NodeJvmOptions {
    private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah)GC");

    private NodeJvmOptions() {}

    /**
     * Returns the default options, followed by the user's, which override them.
     *
     * @param userOptions separated by spaces
     * @param variables the node's environment, in which the user may also have selected a collector
     */
    static List<String> with(String userOptions, Map<String, String> variables) {
        List<String> options = new ArrayList<>(read("server"));
        options.addAll(read("node"));
        options.addAll(read("local"));
        if (OperatingSystem.isWindows()) {
            options.addAll(read("windows"));
        }
        options.addAll(forRelease(Runtime.version().feature()));
        // Java rejects two collectors instead of using the last one.
        Stream.of(
                        variables.getOrDefault("JAVA_TOOL_OPTIONS", ""),
                        variables.getOrDefault("JDK_JAVA_OPTIONS", ""),
                        userOptions)
                .flatMap(NodeJvmOptions::words)
                .filter(COLLECTOR.asMatchPredicate())
                .forEach(collector -> options.addAll(List.of("-XX:-UseSerialGC", "-XX:-UseG1GC", collector)));
        words(userOptions).forEach(options::add);
        return options;
    }

    /** A local node runs from the class path, where the jar's manifest grants nothing. Java 25 rejects this option. */
    static List<String> forRelease(int java) {
        return java >= 26 ? List.of("--enable-final-field-mutation=ALL-UNNAMED") : List.of();
    }

    private static Stream<String> words(String options) {
        return Stream.of(options.split("\\s+", -1)).filter(option -> !option.isEmpty());
    }

    private static List<String> read(String name) {
        String resource = "/kvstore/jvm/" + name + ".options";
        try (InputStream file = Objects.requireNonNull(NodeJvmOptions.class.getResourceAsStream(resource), resource)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.replace("\"", ""))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
