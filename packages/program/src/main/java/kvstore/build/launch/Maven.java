package kvstore.build.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Runs {@code mvn package} without tests and relocation. The output goes to a log, and only progress to the user. */
final class Maven implements Build.Packager {
    private static final List<String> ARGUMENTS = List.of(
            "-B", "-ntp", "-Dstyle.color=never", "-Dmaven.test.skip", "-Dmaven.source.skip", "-Dkv.quick", "package");

    private static final Pattern PROBLEM = Pattern.compile("^\\[ERROR] .|^\\[WARNING].*\\.java");
    private static final int MAX_REPORTED_LINES = 20;

    private final List<String> command;
    private final Path root;
    private final Path log;
    private final boolean showsProgress = System.getProperty("kv.terminals", "").contains("2");

    private boolean hasRun;
    private int seconds;

    /** @param command starts Maven */
    Maven(List<String> command, Path root, Path log) {
        this.command = command;
        this.root = root;
        this.log = log;
    }

    @Override
    public void build(List<String> modules) throws IOException, InterruptedException {
        if (!hasRun) {
            System.err.println("kv: building... (" + log + ")");
            Files.deleteIfExists(log);
            hasRun = true;
        }
        List<String> line = new ArrayList<>(command);
        line.addAll(ARGUMENTS);
        line.addAll(List.of("-am", "-pl", String.join(",", modules)));
        Process maven = new ProcessBuilder(line)
                .directory(root.toFile())
                .redirectInput(Redirect.INHERIT)
                .redirectOutput(Redirect.appendTo(log.toFile()))
                .redirectErrorStream(true)
                .start();
        while (!maven.waitFor(Duration.ofSeconds(1))) {
            show(++seconds + " s ");
        }
        show(" ".repeat(10) + "\r");
        if (maven.exitValue() != 0) {
            throw new IOException(failure());
        }
    }

    private void show(String progress) {
        if (showsProgress) {
            System.err.print("\r" + progress);
        }
    }

    private String failure() throws IOException {
        List<String> lines = new String(Files.readAllBytes(log), UTF_8).lines().toList();
        List<String> problems = lines.stream()
                .filter(PROBLEM.asPredicate())
                .limit(MAX_REPORTED_LINES)
                .toList();
        List<String> last = lines.subList(Math.max(0, lines.size() - MAX_REPORTED_LINES), lines.size());
        return "the build failed; from the end of " + log + ":\n"
                + String.join("\n", problems.isEmpty() ? last : problems);
    }
}
