package kvstore.systems;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kvstore.net.Address;
import kvstore.net.KvClient;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The program with a JDK for Windows, under Wine. */
@LongTest
@Tag("wine") // all sockets go through one process of Wine, which the nodes of other tests would starve
@Timeout(1_200)
@SuppressWarnings("NullAway.Init")
class WindowsIT {
    private static final int ATTEMPTS = 4;

    private static Wine wine;

    @BeforeAll
    static void startWindows(@TempDir Path prefix) throws Exception {
        wine = Wine.in(prefix);
        wine.type("kv --version").success();
    }

    @AfterAll
    static void shutDown() throws Exception {
        if (wine != null) {
            wine.shutDown();
        }
    }

    /** Wine has no console that a test could type into, so the program is configured to assume one. */
    @Test
    void theFirstScreenOfTheReadmeIsRight() throws Exception {
        String readme = Files.readString(Path.of("../README.md"));
        int begin = readme.indexOf("$ ./kv\n") + "$ ./kv\n".length();
        List<String> screen =
                readme.substring(begin, readme.indexOf("```", begin)).lines().toList();
        String typed = screen.stream()
                .filter(line -> line.startsWith("> "))
                .map(line -> line.substring(2) + "\r\n")
                .collect(Collectors.joining());

        ProcessResult ended = ProcessResult.of(
                wine.line("kv", Map.of("WT_SESSION", "1", "KV_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Dkv.terminals=01")),
                typed);

        // Without a console, the prompt and the typed input appear on separate lines.
        assertThat(withoutPrompts(ended.success())).isEqualTo(withoutPrompts(String.join("\n", screen)));
    }

    private static List<String> withoutPrompts(String screen) {
        return screen.lines()
                .map(line -> line.replaceFirst("^> ", ""))
                .filter(line -> !line.isBlank())
                .toList();
    }

    @Test
    void argumentsKeepTheirLetters() throws Exception {
        ProcessResult.of(wine.line("kv --data letters put \"%KEY% *\" \"a & \"\"b\"\" ! ^\"", Map.of("KEY", "日本")), "")
                .success();

        assertThat(wine.type("kv --data letters scan").success()).isEqualTo("日本 *\ta & \"b\" ! ^\n");
    }

    @Test
    void aNodeGetsTheJvmOptionsOfTheUnixLauncher() throws Exception {
        String[] compilerOptions =
                Files.readAllLines(Path.of("../cli/src/main/resources/kvstore/jvm/node.options")).stream()
                        .filter(line -> line.startsWith("-"))
                        .toArray(String[]::new);
        Map<String, String> printingFlags =
                Map.of("KV_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:+PrintCommandLineFlags");

        String flags = ProcessResult.of(wine.line("kv --data \"a & b\" node --help", printingFlags), "")
                .success();

        assertThat(flags).contains(compilerOptions).contains("-XX:OnOutOfMemoryError=taskkill /F /PID %p");
        assertThat(ProcessResult.of(wine.line("kv --data nodes --version", printingFlags), "")
                        .success())
                .doesNotContain("OnOutOfMemoryError");
    }

    @Test
    void aServerGetsTheUsersCollector() throws Exception {
        Map<String, String> parallel = Map.of("KV_JAVA_OPTS", "-XX:+UseParallelGC -XX:+PrintCommandLineFlags -version");

        assertThat(ProcessResult.of(wine.line("kv serve", parallel), "").success())
                .contains("-XX:+UseParallelGC", "-XX:OnOutOfMemoryError=taskkill");
    }

    @Test
    void withoutTheLauncherLostLettersAreRefused() throws Exception {
        ProcessResult ended = wine.java("-jar", "cli/target/kv.jar", "--data", "lost", "put", "why?", "1");

        assertThat(ended.said()).contains("kv.cmd");
        assertThat(wine.repository().resolve("lost")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.8.0_402", "17.0.9", "24", "9-ea"})
    void anOlderJavaIsRefused(String version) throws Exception {
        Path jdk = wine.repository().resolve("jdk (" + version + ")");
        Files.createFile(Files.createDirectories(jdk.resolve("bin")).resolve("java.exe"));
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"" + version + "\"\r\nJAVA_VERSION_DATE=\"2030\"\r\n");

        ProcessResult ended = ProcessResult.of(
                wine.line("kv get a", Map.of("JAVA_HOME", "C:\\my repository\\" + jdk.getFileName())), "");

        assertThat(ended.status()).isEqualTo(127);
        assertThat(ended.said()).contains("is Java " + version + "; kv needs Java 25 or later");
    }

    @Test
    void aReservedNameIsRefused() throws Exception {
        ProcessResult ended = wine.type("kv --data con put a 1");

        assertThat(ended.status()).isEqualTo(4);
        assertThat(ended.said()).contains("choose another one");
    }

    @Test
    void aChangedSourceIsBuiltOnce() throws Exception {
        int builds = wine.builds().size();
        Path pom = wine.repository().resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom));

        assertThat(wine.type("kv --version").success()).contains("building");
        assertThat(wine.type("kv --version").success()).doesNotContain("building");
        assertThat(wine.builds()).hasSize(builds + 1);
    }

    @ParameterizedTest
    @CsvSource({"3.9.11, wrapper", "3.10.0, built", "4.0.0-rc-5, wrapper"})
    void theWrapperReplacesAnUnsupportedMaven(String version, String expected) throws Exception {
        Path pom = wine.repository().resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom));

        ProcessResult.of(wine.line("kv --version", Map.of("STUB_VERSION", version)), "")
                .success();

        assertThat(wine.builds()).endsWith(expected);
    }

    @Test
    void theEnginesKeepTheirContractAndSurviveKills() throws Exception {
        assertThat(wine.test("kvstore.integration.EngineContractIT", "kvstore.realworld.KillIT")
                        .success())
                .contains("tests passed");
    }

    @ParameterizedTest
    @CsvSource({"week1, file-header", "week2, entry", "week3, bloom-add"})
    void anExerciseCanBeSolved(String week, String task) throws Exception {
        wine.type("kv learn start " + week).success();
        assertThat(wine.type("kv learn check " + week + " " + task).said()).containsPattern("(?m)^next  " + task);

        wine.type("kv learn solution " + week + " " + task + " --put").success();

        assertThat(wine.type("kv learn check " + week + " " + task).success()).containsPattern("(?m)^done  " + task);
    }

    @Test
    void aServerAnswersAndOwnsItsDirectory() throws Exception {
        Address address = new Address("127.0.0.1", FreePorts.one());
        var _ = wine.line("kv serve --data served --port " + address.port(), Map.of())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start(); // it exits with this Wine instance
        Eventually.isTrue(address::takesConnections);

        try (KvClient client = KvClient.connect(address.toString())) {
            client.put("a".getBytes(UTF_8), "1".getBytes(UTF_8));
        }

        assertThat(wine.type("kv --connect " + address + " get a").success()).isEqualTo("1");
        assertThat(wine.type("kv --data served get a").said()).containsPattern("process [0-9]+");
    }

    @Test
    void aClusterSurvivesTheLossOfItsLeader() throws Exception {
        int port = FreePorts.firstOf(203);
        String connect = "kv --connect 127.0.0.1:" + port + ",127.0.0.1:" + (port + 1);
        succeed("kv cluster start --port " + port);
        succeed(connect + " put a 1");

        wine.type("kv cluster kill 1").success();

        assertThat(succeed(connect + " get a")).isEqualTo("1");
        succeed("kv cluster restart");
        assertThat(wine.type("kv cluster pause 1").said()).contains("needs Linux or macOS");
        assertThat(wine.type("kv cluster stop").success()).contains("Cluster stopped");
    }

    /**
     * Retries a command that times out: under Wine on a busy machine, three nodes can take a minute to elect a leader.
     */
    private static String succeed(String line) throws Exception {
        ProcessResult ended = wine.type(line);
        for (int attempt = 1; attempt < ATTEMPTS && ended.status() != 0; attempt++) {
            ended = wine.type(line);
        }
        return ended.success();
    }
}
