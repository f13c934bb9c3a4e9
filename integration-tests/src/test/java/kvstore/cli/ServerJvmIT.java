package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.repeat.GateTest;
import kvstore.repeat.Project;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the effective flags of a real JVM for each way to start a server. The JVM exits before it runs the program. */
@GateTest
class ServerJvmIT {
    private static final String PRINT_FLAGS = "-XX:+PrintCommandLineFlags -version";
    private static final String KILL = "-XX:OnOutOfMemoryError=kill -9 %p";
    private static final String EXIT = "-XX:+ExitOnOutOfMemoryError";
    private static final String WARM_UP = "-XX:MaxInlineLevel=3";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"-d data node --new", "--plain --data get serve", "follow primary"})
    void serversShareHeapCollectorAndOutOfMemoryHandling(String arguments) throws Exception {
        assertThat(flagsOfLaunchers("", arguments)).allSatisfy(flags -> {
            assertThat(flags)
                    .contains("-XX:MaxRAMPercentage=50", "-XX:+UseG1GC", KILL, EXIT)
                    .doesNotContain("TieredStopAtLevel");
            assertThat(flags.contains(WARM_UP)).isEqualTo(arguments.contains("node"));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"--data node backup serve", "scan serve"})
    void bulkCommandGetsTheOptimizingCompilerButNoServerOptions(String arguments) throws Exception {
        assertThat(flagsOfLaunchers("", arguments))
                .allSatisfy(flags ->
                        assertThat(flags).contains("-XX:+UseSerialGC").doesNotContain("TieredStopAtLevel", KILL));
    }

    @ParameterizedTest
    @CsvSource({
        "KV_JAVA_OPTS, -XX:+UseG1GC, get a",
        "KV_JAVA_OPTS, -XX:+UseSerialGC, node",
        "JAVA_TOOL_OPTIONS, -XX:+UseG1GC, get a",
        "JDK_JAVA_OPTIONS, -XX:+UseParallelGC, serve"
    })
    void usersCollectorReplacesTheDefault(String variable, String collector, String arguments) throws Exception {
        assertThat(flagsOfLaunchers(variable + "=\"" + collector + " $" + variable + "\"", arguments))
                .allSatisfy(flags -> assertThat(flags).contains(collector));
    }

    @Test
    void localNodeIsAServerWithASmallHeap() throws Exception {
        assertThat(flagsOfLocalNode(""))
                .contains("-XX:MaxHeapSize=" + (512 << 20), "-XX:+UseSerialGC", KILL, EXIT, WARM_UP);
    }

    @Test
    void localNodeGetsTheUsersHeapAndCollector() throws Exception {
        assertThat(flagsOfLocalNode("-Xmx1g -XX:+UseG1GC")).contains("-XX:MaxHeapSize=" + (1 << 30), "-XX:+UseG1GC");
    }

    @Test
    void exampleWithoutALauncherUsesTheServerOptions() throws Exception {
        assertThat(Files.readAllLines(Project.root().resolve("docs/operate/production.md")))
                .filteredOn(line -> line.matches(".*java .*-jar .*"))
                .isNotEmpty()
                .allMatch(line -> line.contains("java @/opt/kvstore/server.options "));
    }

    /** Returns the flags from {@code ./kv} and from the packaged launcher, given a shell variable assignment. */
    private List<String> flagsOfLaunchers(String assignment, String arguments) throws Exception {
        KvProcess.Ended ended = new KvProcess(directory)
                .variable("ROOT", Project.root().toString())
                .variable("JDK", System.getProperty("java.home"))
                .variable("KV_JAVA_OPTS", PRINT_FLAGS)
                .shell("""
                        set -e
                        mkdir bin lib
                        cp "$ROOT/packages/kv" bin
                        cp "$ROOT"/cli/src/main/resources/kvstore/jvm/* lib
                        ln -s "$JDK" runtime
                        ln -s "$ROOT/cli/target/kv.jar" lib
                        trap 'rm runtime lib/kv.jar' EXIT
                        for launcher in "$ROOT/kv" bin/kv; do %s "$launcher" %s; done
                        """.formatted(assignment, arguments));
        assertThat(ended.status()).as("%s", ended).isZero();
        assertThat(ended.out()).hasLineCount(2);
        return ended.out().lines().toList();
    }

    private String flagsOfLocalNode(String options) throws Exception {
        Path log = directory.resolve("log");
        int status = NodeProcesses.ofThisProgram(options + " " + PRINT_FLAGS)
                .start(List.of(), log)
                .waitFor();
        assertThat(status).as(Files.readString(log)).isZero();
        return Files.readString(log);
    }
}
