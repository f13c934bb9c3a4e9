package kvstore.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import kvstore.ports.FreePorts;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the chapters' experiments with {@code kv learn run}, on the reference solutions and free ports. The comment after
 * a command is its expected output, in which an ellipsis matches any text.
 */
@LongTest
@Timeout(600)
class ExperimentsIT {
    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6})
    void experimentsPrintWhatTheirCommentsSay(int week, @TempDir Path directory) throws Exception {
        Programs.require("redis-cli", "ExperimentsIT");
        int firstPort = FreePorts.firstOf(5);
        List<String> lines = Chapter.all().stream()
                .filter(chapter -> chapter.week() == week)
                .flatMap(chapter -> chapter.page().blocks().stream())
                .filter(block -> block.language().equals("sh") && block.text().contains("kv learn run"))
                .flatMap(block -> block.lines().stream())
                .map(line -> Pattern.compile("\\b7" + week + "4([0-4])\\b")
                        .matcher(line)
                        .replaceAll(port -> Integer.toString(firstPort + Integer.parseInt(port.group(1))))
                        .replace("--mine", "--port " + firstPort)
                        .replace("redis-cli", "redis-cli --no-raw"))
                .toList();
        assertThat(lines).anyMatch(line -> line.contains(" # "));

        try (Sandbox sandbox = new Sandbox(directory)) {
            try {
                run(sandbox, lines);
            } finally {
                sandbox.run("./kv learn stop week" + week);
            }
        }
    }

    /** Instead of sleeping, repeats the next command until its output matches. */
    private static void run(Sandbox sandbox, List<String> lines) throws Exception {
        boolean waits = false;
        for (String line : lines) {
            String[] parts = line.split(" # ", 2);
            if (parts.length == 2) {
                String expected = "(?s)" + Pattern.quote(parts[1]).replace("…", "\\E.*\\Q");
                if (waits) {
                    Eventually.isTrue(() -> sandbox.run(line).strip().matches(expected));
                }
                assertThat(sandbox.run(line).strip()).as(line).matches(expected);
            } else if (!line.startsWith("sleep ")) {
                assertThat(sandbox.run(line + " || echo '(error)'")).as(line).doesNotContain("(error)");
            }
            waits = line.startsWith("sleep ");
        }
    }
}
