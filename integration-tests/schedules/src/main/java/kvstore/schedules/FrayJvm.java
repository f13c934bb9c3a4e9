package kvstore.schedules;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.lab.bugs.BugInjector;
import kvstore.lab.bugs.SourceTree;
import org.jspecify.annotations.Nullable;

/** Builds a Java runtime with Fray's instrumentation from the current JDK, and runs the {@link Explorer} in it. */
final class FrayJvm {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private final SourceTree sources;
    private final Path directory;

    /** The first schedule that failed. */
    record Failure(long seed, String report) {}

    private FrayJvm(SourceTree sources, Path directory) {
        this.sources = sources;
        this.directory = directory;
    }

    /** Builds the runtime, unless an earlier run has built it for the same versions of Fray and the JDK. */
    static FrayJvm prepare() throws IOException, InterruptedException {
        SourceTree sources = SourceTree.find();
        Path target = sources.root().resolve("integration-tests/schedules/target");
        Path directory = target.resolve(Path.of(jars("fray-runtime")).getFileName() + "-" + Runtime.version());
        if (!Files.exists(directory)) {
            System.out.println("Instrumenting the JDK");
            Path unfinished = Files.createTempDirectory(target, "unfinished");
            link(unfinished.resolve("jdk"));
            JdkPatch.write(unfinished.resolve("jdk"), unfinished.resolve("patch"));
            try (InputStream agent = Objects.requireNonNull(FrayJvm.class.getResourceAsStream("/libjvmti.so"))) {
                Files.copy(agent, unfinished.resolve("libjvmti.so"));
            }
            Files.move(unfinished, directory);
        }
        return new FrayJvm(sources, directory);
    }

    /** Calls jlink directly, because Fray's Maven plugin needs a jmods directory, which not every JDK 25 has. */
    private static void link(Path output) throws IOException, InterruptedException {
        String plugin = jars("asm|fray-instrumentation-(base|jdk)|fray-runtime|kotlin-(stdlib|reflect)");
        ProcessBuilder jlink = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "jlink").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-javaagent:" + jars("fray-instrumentation-jdk"),
                "-J--module-path=" + plugin,
                "-J--class-path=" + plugin,
                "-J--add-modules=org.pastalab.fray.instrumentation.jdk",
                "--fray-instrumentation",
                "--add-modules=java.instrument,java.logging,java.rmi,jdk.jfr,jdk.management,jdk.unsupported",
                "--output=" + output);
        if (jlink.inheritIO().start().waitFor() != 0) {
            throw new IOException("jlink could not instrument the JDK; see its output above");
        }
    }

    /** Returns the part of the class path whose file names start with the pattern. */
    private static String jars(String pattern) {
        return Stream.of(CLASS_PATH.split(File.pathSeparator, -1))
                .filter(jar -> jar.matches(".*/(" + pattern + ")-[^/]*\\.jar"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    /**
     * Runs the schedules of consecutive seeds in a new JVM, until one fails.
     *
     * @param scenario {@code null} for all scenarios in turn
     */
    Optional<Failure> explore(long seed, int count, @Nullable Scenario scenario, @Nullable Race race)
            throws IOException, InterruptedException {
        Path work = Files.createTempDirectory(directory, "run");
        if (race != null && !race.changes().isEmpty()) {
            for (Map.Entry<String, byte[]> changed :
                    new BugInjector(sources).classes(race).entrySet()) {
                Path file = work.resolve(changed.getKey().replace('.', '/') + ".class");
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                Files.write(file, changed.getValue());
            }
        }
        Process process = new ProcessBuilder(
                        directory.resolve("jdk/bin/java").toString(),
                        "-ea:kvstore...",
                        "-Xmx1g",
                        "-Xmn128m",
                        "-XX:TieredStopAtLevel="
                                + (race == null && count > 5000 ? 4 : 1), // C2 pays off only in long runs
                        "-XX:ActiveProcessorCount=1", // pool sizes and spin counts must not depend on the machine
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "--patch-module=java.base=" + directory.resolve("patch"),
                        "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
                        "-agentpath:" + directory.resolve("libjvmti.so"),
                        "-javaagent:" + jars("fray-instrumentation-agent"),
                        "-Djava.io.tmpdir=" + work,
                        "--class-path=" + work + File.pathSeparator + CLASS_PATH,
                        Explorer.class.getName(),
                        Long.toString(seed),
                        Integer.toString(count),
                        scenario == null ? "" : scenario.name(),
                        race == null ? "" : Objects.toString(race.wrapper(), ""))
                .redirectErrorStream(true)
                .start();
        try {
            return await(process, seed, count);
        } finally {
            process.destroyForcibly();
        }
    }

    private static Optional<Failure> await(Process process, long seed, int count)
            throws IOException, InterruptedException {
        int passed = 0;
        StringBuilder report = new StringBuilder();
        try (BufferedReader output = process.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.equals(Explorer.PASSED)) {
                    report.setLength(0);
                    if (++passed % 10_000 == 0) {
                        System.out.println("  " + passed + " of " + count);
                    }
                } else if (!line.isEmpty() && !line.contains("[INFO]: Run finished")) {
                    report.append(line).append('\n');
                }
            }
        }
        return process.waitFor() == 0 && passed == count
                ? Optional.empty()
                : Optional.of(new Failure(seed + passed, report.toString()));
    }
}
