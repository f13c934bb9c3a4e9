package kvstore.course.gym.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kvstore.cli.Run;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@Timeout(300)
class GymCommandTest {
    @TempDir
    Path directory;

    private final Run run = new Run(Path.of("unused"));
    private String script = "";
    private Path files = Path.of("");

    @BeforeEach
    void findTheScript() throws Exception {
        run.variable("PATH", System.getenv("PATH"));
        script = Path.of(GymCommandTest.class
                        .getResource("/kvstore/course/gym/node.sh")
                        .toURI())
                .toString();
        files = directory.resolve("gym");
    }

    private int gym(String options, String... program) {
        return run.kv(Stream.of(
                        Stream.of("gym", "--into", files.toString()),
                        Stream.of(options.split(" ", -1)),
                        Stream.of("--bin", "sh", "--", script),
                        Stream.of(program))
                .flatMap(words -> words)
                .toArray(String[]::new));
    }

    @Test
    void aRightProgramPassesAndAllMessagesAreKept() throws Exception {
        assertThat(gym("-w echo --nodes n1,n2 --time-limit 1 --rate 20", "right"))
                .isZero();

        assertThat(run.output())
                .startsWith("passed: echo with 2 nodes, seed 1\n")
                .containsPattern("([0-9]+) requests, \\1 answered");
        assertThat(files.resolve("messages.log"))
                .content()
                .contains("c0 > n2 {\"type\":\"init\",\"node_id\":\"n2\",\"node_ids\":[\"n1\",\"n2\"]")
                .contains("n1 > c1 {\"type\":\"echo_ok\",\"echo\":\"please echo 1\"");
    }

    @Test
    void nodeCountNamesNodesFromN0() {
        GymOptions options = CommandLine.populateCommand(new GymOptions(), "--node-count", "3");

        assertThat(options.setup("echo", List.of("node"), 1).nodes()).containsExactly("n0", "n1", "n2");
    }

    @Test
    void defaultNodesAreN1ToN5() {
        assertThat(new GymOptions().setup("echo", List.of("node"), 1).nodes())
                .containsExactly("n1", "n2", "n3", "n4", "n5");
    }

    /** The script starts a process for each request, so one client cannot come near this rate. */
    @Test
    void warnsWhenTheNodesCannotKeepUpWithTheRate() {
        assertThat(gym("-w echo --node-count 1 --time-limit 0.2 --rate 10000", "right"))
                .isZero();

        assertThat(run.output()).containsPattern("warning: only [0-9]+ of about 2000 requests were sent");
    }

    @Test
    void aNodeMayPassARequestOnInTheNameOfItsClient() {
        assertThat(gym("-w echo --nodes n1,n2 --time-limit 1 --rate 20", "forwards"))
                .isZero();

        assertThat(files.resolve("messages.log"))
                .content()
                .contains("n2 > c1 {\"type\":\"echo_ok\",\"echo\":\"please echo 1\"");
    }

    /** Uses options that appear in published exercises. */
    @Test
    @LongTest
    void theOptionsOfMaelstromAreTaken() {
        assertThat(gym(
                        "--workload echo --node-count 1 --time-limit 1 --rate 10 --concurrency 2n --latency 10"
                                + " --latency-dist exponential --availability total --nemesis partition --nemesis-interval 1"
                                + " --topology tree4 --log-stderr --log-net-send --log-net-recv --test-count 2",
                        "right"))
                .isZero();

        assertThat(run.output()).contains("seed 1\n", "seed 2\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "dies     | n1 has ended, with status 7; it wrote last:",
                "dies     |     no configuration found",
                "nonsense | n1 has printed a line that is no message of its own, because it is no JSON: 'Hello\\x1B[2J'",
                "pretends | n1 has printed a line that is no message of its own, because its \"src\" is not n1",
                "long     | n1 has printed a line of more than 1 MiB: 'xxx",
                "twice    | n1 has answered request 2 twice",
                "nobody   | n1 has sent a message to 'somebody', which is no node, no client and no service",
                "refuses  | requests of the type echo was answered"
            })
    @LongTest
    void programFailureIsReported(String program, String message) {
        assertThat(gym("-w echo --nodes n1 --time-limit 1 --rate 10", program)).isEqualTo(3);

        assertThat(run.output())
                .startsWith("FAILED: ")
                .contains(message)
                .contains("all messages: " + files.resolve("messages.log"))
                .contains("again: ./kv gym --seed 1 --into " + files + " -w echo --nodes n1");
    }

    @Test
    @LongTest
    void unresponsiveProgramTimesOutAfterTenSeconds() {
        assertThat(gym("-w echo --node-count 1 --time-limit 1", "silent")).isEqualTo(3);

        assertThat(run.output()).contains("n0 has not answered init within 10 s");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-w ecko                      | there is no workload 'ecko', only broadcast, echo,",
                "-w echo --node-count 26      | --node-count takes a number from 1 to 25, not '26'",
                "-w echo --rate fast          | --rate takes a number from 0.01 to 10000, not 'fast'",
                "-w echo --concurrency n      | --concurrency takes a number of clients",
                "-w echo --nodes n1,n1        | --nodes takes up to 25 different names",
                "-w echo --nemesis partitions | --nemesis takes partition, pause, kill, suspend, not 'partitions'; did you mean partition?",
                "-w echo --topology ring      | --topology takes grid, line,",
            })
    void mistakesAreUsageErrorsInOneSentence(String options, String message) {
        assertThat(gym(options)).isEqualTo(2);

        assertThat(run.errors()).startsWith("kv: " + message).hasLineCount(1);
        assertThat(files).doesNotExist();
    }

    @Test
    void aProgramThatIsMissingOrNotExecutableIsNotStarted() throws Exception {
        Path text = Files.writeString(directory.resolve("node.py"), "print()");

        assertThat(run.kv("gym", "-w", "echo", "--bin", "./missing")).isEqualTo(2);
        assertThat(run.errors()).startsWith("kv: there is no program './missing'");

        assertThat(run.kv("gym", "-w", "echo", "--bin", text.toString())).isEqualTo(2);
        assertThat(run.errors()).contains("make it executable: chmod +x " + text);
    }

    @Test
    void argumentsWithoutTwoDashesAreRefused() {
        assertThat(run.kv("gym", "test", "-w", "echo", "--bin", "sh")).isEqualTo(2);

        assertThat(run.errors()).startsWith("kv: 'test' is no option; leave it out");
        assertThat(run.kv("gym", "test", "-w", "echo", "--bin", "sh", "--", "right"))
                .isEqualTo(2);
    }

    @Test
    void aDirectoryWithOtherFilesIsLeftAlone() throws Exception {
        Files.createDirectory(files);
        Path mine = Files.writeString(files.resolve("notes"), "mine");

        assertThat(gym("-w echo --time-limit 1", "right")).isEqualTo(4);

        assertThat(run.errors()).contains("has other files than those of an earlier run");
        assertThat(mine).hasContent("mine");
    }
}
