package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the launcher's incremental build with the real Maven, in a copy of the repository. */
@LongTest
@Tag("alone") // the builds would starve the nodes of other tests
@Timeout(1_200)
@SuppressWarnings("NullAway.Init")
class RebuildIT {
    private static final String PROBE = "store/lsm/src/main/java/kvstore/lsm/Probe.java";
    private static final String UNUSED = "store/lsm/src/main/java/kvstore/lsm/Unused.java";
    private static final String RESOURCE = "store/lsm/src/main/resources/kvstore/lsm/unused.txt";
    private static final String RUN_PROBE = "java -cp cli/target/kv.jar kvstore.course.ProbeMain";
    private static final String COMMIT = "git add -A && git -c user.name=test -c user.email=test commit -qm test";

    private static Path repository;
    private static Map<String, Long> fullBuild;

    @BeforeAll
    static void buildACopy(@TempDir Path directory) throws Exception {
        repository = Files.createDirectory(directory.resolve("my repository"));
        run("tar -c -C \"${KV%/kv}\" --exclude=.git --exclude=target --exclude=node_modules . | tar -xo");
        write(UNUSED, "package kvstore.lsm; public final class Unused {}");
        write(RESOURCE, "unused");
        write(PROBE, """
                package kvstore.lsm;
                public final class Probe {
                    public static final String NAME = "constant";
                    public static String get(int key) { return org.slf4j.LoggerFactory.getLogger("body").getName(); }
                }
                """);
        write("course/src/main/java/kvstore/course/ProbeMain.java", """
                package kvstore.course;
                import kvstore.lsm.Probe;
                final class ProbeMain {
                    public static void main(String[] args) { System.out.print(Probe.NAME + " " + Probe.get(1)); }
                }
                """);
        run("git init -q -b main && " + COMMIT + " && ./kv --version");
        fullBuild = checksums();
    }

    @BeforeEach
    void restoreTheSources() throws Exception {
        run("git checkout -qf main && ./kv --version");
    }

    @Test
    void changedMethodBodyBuildsNoLaterModule() throws Exception {
        edit("body", "edited");

        run("./kv --version");

        assertThat(run(RUN_PROBE)).isEqualTo("constant edited");
        assertThat(repository.resolve("cli/target/run/build.log")).content().doesNotContain("kvstore:leveled");
    }

    @Test
    void switchingBranchesYieldsTheJarsOfAFullBuild() throws Exception {
        edit("constant", "edited");
        edit("int key", "long key");
        run("git checkout -qb other && rm " + UNUSED + " " + RESOURCE + " && " + COMMIT + " && ./kv --version");

        assertThat(run(RUN_PROBE)).isEqualTo("edited body");
        assertThat(checksums()).doesNotContainKeys("kv.jar/kvstore/lsm/Unused.class", "kv.jar/kvstore/lsm/unused.txt");

        run("git checkout -q main && ./kv --version");

        assertThat(checksums()).containsExactlyInAnyOrderEntriesOf(fullBuild);
    }

    @Test
    void mavenRecompilesAModuleWhoseDependencyChangedInAnEarlierBuild() throws Exception {
        edit("body", "edited");
        run("./kv --version");

        assertThat(run("sh .mvn/run -pl store/leveled -Dmaven.test.skip package"))
                .containsOnlyOnce("because of changed dependency");
    }

    @Test
    void programHasThePatchedLibrariesAndNoBuildTool() {
        assertThat(fullBuild.keySet())
                .contains("kv-libraries.jar/io/grpc/netty/shaded/io/netty/handler/codec/http2/Http2FrameCodec.class")
                .as("classes that only gRPC's own copy of Netty has, and the tools")
                .noneMatch(name -> name.contains("shaded/io/netty/channel/epoll/") || name.contains("kvstore/build/"));
    }

    @Test
    void nodeStartsAndServesAClient() throws Exception {
        int port = FreePorts.firstOf(203);

        assertThat(run("""
                        trap './kv cluster stop' EXIT
                        ./kv cluster start 1 --port %d && ./kv --connect 127.0.0.1:%<d put a 1 && ./kv --connect 127.0.0.1:%<d scan
                        """.formatted(port).strip())).contains("a\t1");
    }

    @Test
    void testingAWeekCompilesAndRunsOnlyItsOwnTests() throws Exception {
        run("sh .mvn/run test -pl week2-lsm");

        assertThat(repository.resolve("week2-lsm/target/surefire-reports")).isNotEmptyDirectory();
        assertThat(repository.resolve("week1-wal/target/test-classes")).doesNotExist();
        assertThat(repository.resolve("common/target/test-classes")).doesNotExist();
    }

    /** Returns the CRC of every entry of the jars that the launcher runs. */
    private static Map<String, Long> checksums() throws IOException {
        Map<String, Long> checksums = new HashMap<>();
        for (String name : List.of("kv.jar", "kv-libraries.jar")) {
            try (ZipFile jar =
                    new ZipFile(repository.resolve("cli/target/run/" + name).toFile())) {
                jar.stream().forEach(entry -> checksums.put(name + "/" + entry.getName(), entry.getCrc()));
            }
        }
        return checksums;
    }

    private static void edit(String text, String replacement) throws IOException {
        write(PROBE, Files.readString(repository.resolve(PROBE)).replace(text, replacement));
    }

    private static void write(String name, String text) throws IOException {
        Files.createDirectories(repository.resolve(name).resolveSibling(""));
        Files.writeString(repository.resolve(name), text);
    }

    private static String run(String line) throws Exception {
        KvProcess.Ended ended = KvProcess.withoutLauncher(repository.resolveSibling(""))
                .variable("KVSTORE_RECORD", "command") // no background job may outlive the test
                .variable("MAVEN_BASEDIR", repository.toString())
                .shell("cd \"$MAVEN_BASEDIR\" || exit; " + line);
        assertThat(ended.status()).as(ended.out() + ended.err()).isZero();
        return ended.out();
    }
}
