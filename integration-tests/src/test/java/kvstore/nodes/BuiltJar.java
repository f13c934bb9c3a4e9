package kvstore.nodes;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.programs.ShortLivedJvm;
import kvstore.repeat.Project;
import kvstore.repeat.Setting;

/** The jar under test: the one that the launcher builds, unless {@link Setting#JAR} names another. */
public final class BuiltJar {
    private static final Path RUN = Project.root().resolve("cli/target/run");

    private BuiltJar() {}

    public static String path() {
        return Setting.JAR.text().orElse(RUN.resolve("kv.jar").toString());
    }

    /** Builds the jar if necessary, and returns the command of a JVM with its CDS archive, which halves the start. */
    public static List<String> jvm(String... options) throws IOException, InterruptedException {
        List<String> command = ShortLivedJvm.command(options);
        if (Setting.JAR.text().isEmpty()) {
            build();
            try (DirectoryStream<Path> archives = Files.newDirectoryStream(RUN, "*.jsa")) {
                archives.forEach(archive ->
                        command.addAll(List.of("-XX:SharedArchiveFile=" + archive, "-Dkv.archive=" + archive)));
            }
        }
        return command;
    }

    /** Returns the command that runs {@code kv}, without arguments. */
    public static List<String> kv(String... jvmOptions) throws IOException, InterruptedException {
        List<String> command = jvm(jvmOptions);
        command.addAll(List.of("-jar", path()));
        return command;
    }

    private static void build() throws IOException, InterruptedException {
        Process launcher = new ProcessBuilder(Project.launcher().toString(), "--version")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        if (launcher.waitFor() != 0) {
            throw new IOException("kv --version has failed");
        }
    }
}
