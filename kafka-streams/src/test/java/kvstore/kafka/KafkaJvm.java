package kvstore.kafka;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kvstore.programs.ShortLivedJvm;

/** Starts JVMs with a chosen version of Kafka. Each one terminates when the test's JVM does. */
final class KafkaJvm {
    private static final Path CLASS_PATHS = Path.of("target/kafka-classpaths").toAbsolutePath();

    private KafkaJvm() {}

    /** Runs the class that the first argument names, with the remaining arguments. */
    public static void main(String[] arguments) throws ReflectiveOperationException {
        var _ = ProcessHandle.current()
                .parent()
                .orElseThrow()
                .onExit()
                .thenRun(() -> Runtime.getRuntime().halt(1));
        Object remaining = Arrays.copyOfRange(arguments, 1, arguments.length);
        Class.forName(arguments[0]).getMethod("main", String[].class).invoke(null, remaining);
    }

    /** Returns a command whose class path is the test's, with Kafka and the logger replaced. */
    static ProcessBuilder command(String artifact, String version, String main, List<String> arguments)
            throws IOException, InterruptedException {
        List<String> classPath = new ArrayList<>(List.of(resolve(artifact, version)));
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !new File(entry).getName().matches("(kafka|log4j)-.*\\.jar"))
                .forEach(classPath::add);
        List<String> command = ShortLivedJvm.command(
                "-XX:+BytecodeVerificationRemote", // the verifier loads classes, which an older Kafka may lack
                "-Xmx512m",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-cp",
                String.join(File.pathSeparator, classPath),
                KafkaJvm.class.getName(),
                main);
        command.addAll(arguments);
        return new ProcessBuilder(command);
    }

    private static String resolve(String artifact, String version) throws IOException, InterruptedException {
        Path result = Files.createDirectories(CLASS_PATHS).resolve(artifact + "-" + version);
        if (!Files.exists(result)) {
            String script = File.separatorChar == '/' ? "mvn" : "mvn.cmd";
            ProcessBuilder maven = new ProcessBuilder(
                    Path.of(System.getProperty("maven.home"), "bin", script).toString(),
                    "--file=src/test/kafka-classpath.xml",
                    "dependency:build-classpath",
                    "-Dmaven.repo.local=" + System.getProperty("localRepository"),
                    "-DincludeScope=runtime",
                    "-Dkafka.artifact=" + artifact,
                    "-Dkafka.version=" + version,
                    "-Dmdep.outputFile=" + result);
            run(maven, CLASS_PATHS.resolve("maven.log"));
        }
        return Files.readString(result).strip();
    }

    /** Runs a command to completion, and fails with its output unless it succeeds. */
    static void run(ProcessBuilder command, Path log) throws IOException, InterruptedException {
        Process process =
                command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            if (!process.waitFor(10, TimeUnit.MINUTES) || process.exitValue() != 0) {
                throw new AssertionError(command.command() + " failed: " + Files.readString(log));
            }
        } finally {
            kill(process);
        }
    }

    /** Like {@code kill -9}; returns when the process has terminated. */
    static void kill(Process process) {
        process.destroyForcibly().onExit().join();
    }
}
