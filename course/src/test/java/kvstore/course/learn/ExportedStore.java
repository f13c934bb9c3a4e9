package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kvstore.programs.ChildProcess;
import kvstore.programs.ShortLivedJvm;

/** Builds and starts an exported project with the commands of its README. */
record ExportedStore(Path directory) {
    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    /** Runs a command that must succeed, and returns its output. */
    static String run(ProcessBuilder command, Path directory) throws IOException {
        ChildProcess process = ChildProcess.run(command.directory(directory.toFile()), TIMEOUT);
        assertThat(process.status())
                .as("%s: %s", command.command(), process.output())
                .isZero();
        return process.output();
    }

    String verify() throws IOException {
        Path root = StarterHarness.root();
        String maven = MavenFiles.command(System.getenv("PATH"), directory, root);
        ProcessBuilder build = new ProcessBuilder(maven, "-B", "-ntp", "verify");
        build.environment().merge("MAVEN_OPTS", " " + String.join(" ", ShortLivedJvm.OPTIONS), String::concat);
        return run(build, directory);
    }

    ProcessBuilder start(String... arguments) {
        List<String> command = ShortLivedJvm.command("-jar", "target/store.jar");
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).directory(directory.toFile());
    }

    String shell(String input) throws IOException {
        return run(
                start().redirectInput(Files.writeString(directory.resolve("input"), input)
                        .toFile()),
                directory);
    }
}
