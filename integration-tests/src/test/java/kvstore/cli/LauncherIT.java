package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the {@code kv} launcher in a repository with one source file, using stubs of Java and Maven that print their
 * arguments. Builds are therefore instant and work in any directory.
 */
class LauncherIT {
    private static final String FAKE_JAVA = """
            #!/bin/sh
            while [ $# -gt 0 ]; do
                case $1 in
                    */Build.java) run=$3 && shift 3 && "$@" && echo program >"$run/kv.jar"; exit ;;
                    */ClassArchive.java) echo "$5" >>"$ARCHIVES"; touch "$3" "$3.$5"; exit ;;
                    -jar) exec echo "runs $2" ;;
                esac
                shift
            done
            """;

    private static final String FAKE_MAVEN = """
            #!/bin/sh
            [ "$2" != -v ] || exec echo "Apache Maven 3.10.0"
            echo built >>"$BUILDS"
            """;

    @TempDir
    Path directory;

    private Path java = Path.of("unused");
    private Path builds = Path.of("unused");

    @BeforeEach
    void makeTools() throws IOException {
        java = program("jdk/bin/java", FAKE_JAVA);
        Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
        program("bin/mvn", FAKE_MAVEN);
        program("bin/nice", "#!/bin/sh\n"); // no background job may outlive a test
        builds = Files.createFile(directory.resolve("builds"));
    }

    @Test
    void buildsOnceUntilASourceChanges() throws Exception {
        Path repository = repository("repository");

        run(repository);
        run(repository);
        assertThat(builds).hasContent("built");

        Files.writeString(source(repository), "class Changed {}");
        date(source(repository), Duration.ofSeconds(2));
        run(repository);
        assertThat(builds).hasContent("built\nbuilt");
    }

    @Test
    void rebuildsAfterAChangeInANestedModule() throws Exception {
        Path repository = repository("repository");
        run(repository);

        program("repository/course/site/pom.xml", "");
        date(program("repository/course/site/src/main/Site.java", ""), Duration.ofSeconds(2));
        run(repository);

        assertThat(builds).hasContent("built\nbuilt");
    }

    @Test
    void failedBuildRunsNothingAndIsRepeatedUnlessProcessesAreToBeStopped() throws Exception {
        Path repository = repository("repository");
        run(repository);
        program("bin/mvn", FAKE_MAVEN + "exit 1");
        date(source(repository), Duration.ofSeconds(2));

        assertThat(run(repository).status()).isEqualTo(70);
        assertThat(run(repository).out()).isEmpty();
        assertThat(run(repository, "learn stop").out()).startsWith("runs");

        assertThat(builds).hasContent("built\nbuilt\nbuilt");
    }

    @Test
    void editDuringABuildIsBuiltByTheNextRun() throws Exception {
        Path repository = repository("repository");
        program("bin/mvn", FAKE_MAVEN + "touch -t 209901010000 \"$REPOSITORY/cli/src/main/Main.java\"");

        run(repository);
        run(repository);

        assertThat(builds).hasContent("built\nbuilt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.8.1", "3.9.11", "4.0.0-rc-5"})
    void unsupportedMavenIsReplacedByTheWrapperEvenIfThatIsNotExecutable(String version) throws Exception {
        program("bin/mvn", FAKE_MAVEN.replace("3.10.0", version));
        Path repository = repository("repository");
        Files.writeString(repository.resolve("mvnw"), FAKE_MAVEN.replace("built", "wrapper"));

        run(repository);

        assertThat(builds).hasContent("wrapper");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.10.0", "3.11.2"})
    void prefersAnInstalledMavenToTheWrapper(String version) throws Exception {
        program("bin/mvn", FAKE_MAVEN.replace("3.10.0", version));
        Path repository = repository("repository");
        program("repository/mvnw", FAKE_MAVEN.replace("built", "wrapper"));

        run(repository);

        assertThat(builds).hasContent("built");
    }

    @Test
    @LongTest
    void sourceDatedTomorrowIsBuiltOnceToo() throws Exception {
        Path repository = repository("repository");
        date(source(repository), Duration.ofDays(1));

        run(repository);
        run(repository);
        assertThat(builds).hasContent("built");

        Files.writeString(source(repository), "class Changed {}");
        date(source(repository), Duration.ofDays(1));
        run(repository);
        assertThat(builds).hasContent("built\nbuilt");
    }

    @Test
    void pathWithAColonAndASpaceReachesJavaWithoutTheColon() throws Exception {
        Path repository = repository("2026: my notes");

        KvProcess.Ended ended = run(repository);

        assertThat(ended.status()).as(ended.err()).isZero();
        String jar = ended.out().strip().replaceFirst("^runs ", "");
        assertThat(jar).doesNotContain(":");
        assertThat(Path.of(jar)).hasContent("program");
    }

    @Test
    void placeholderForJavaIsNamedWithWhatItSays() throws Exception {
        Files.delete(directory.resolve("jdk/release"));
        program("jdk/bin/java", "#!/bin/sh\necho 'Unable to locate a Java Runtime.' >&2\nexit 1\n");

        KvProcess.Ended ended = run(repository("repository"));

        assertThat(ended.status()).isEqualTo(127);
        assertThat(ended.err())
                .contains(java.toString(), "Unable to locate a Java Runtime.", "install a JDK, 25 or later")
                .hasLineCount(1);
        assertThat(builds).isEmptyFile();
    }

    @Test
    void gitBashOnWindowsGetsTheLauncherOfWindows() throws Exception {
        Path repository = repository("repository");
        program("repository/kv.cmd", "#!/bin/sh\necho \"kv.cmd has $1\"\n");

        KvProcess.Ended ended = KvProcess.withoutLauncher(directory)
                .variable("MSYSTEM", "MINGW64")
                .shell("'" + repository + "/kv' 'a b'");

        assertThat(ended.out()).isEqualTo("kv.cmd has a b\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get a", "--data node get serve", "cluster status", "node --new --help"})
    void commandThatStartsNoServerDoesNotWaitForItsArchiveAndRequestsItOnce(String command) throws Exception {
        Path repository = repository("repository");
        program("bin/nice", "#!/bin/sh\nfor kind in \"$@\"; do :; done; echo \"background $kind\" >>\"$ARCHIVES\"\n");

        assertThat(run(repository, command).out()).startsWith("runs");
        run(repository, command);

        Eventually.isTrue(() -> archives().toFile().length() > 0);
        assertThat(archives()).hasContent("background command");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--data n1 node", "serve", "cluster --data c start 3"})
    void firstServerWaitsForItsArchive(String command) throws Exception {
        Path repository = repository("repository");

        run(repository, command);
        assertThat(archives()).hasContent("server");

        run(repository, command);
        run(repository, "get a");
        assertThat(archives()).hasContent("server");
    }

    private Path archives() {
        return directory.resolve("archives");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.8.0_402", "17.0.15", "24"})
    void olderJavaIsRefused(String version) throws Exception {
        Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"" + version + "\"\n");

        KvProcess.Ended ended = run(repository("repository"));

        assertThat(ended.status()).isEqualTo(127);
        assertThat(ended.err()).contains("is Java " + version + "; kv needs Java 25 or later");
    }

    /** A file blocks the launcher's output path, because permissions do not restrict a test that runs as root. */
    @Test
    void builtRepositoryRunsWhereNothingCanBeWritten() throws Exception {
        Path repository = repository("repository");
        Path jar = Files.writeString(
                Files.createDirectory(repository.resolve("cli/target")).resolve("kv.jar"), "program");
        Files.createFile(repository.resolve("cli/target/run"));

        KvProcess.Ended ended = run(repository);

        assertThat(ended.status()).as(ended.err()).isZero();
        assertThat(ended.out()).isEqualTo("runs " + jar.toRealPath() + "\n");
        assertThat(ended.err()).isEmpty();
    }

    @Test
    void unbuildableRepositoryIsReported() throws Exception {
        Path repository = repository("repository");
        Files.createFile(repository.resolve("cli/target"));

        KvProcess.Ended ended = run(repository);

        assertThat(ended.status()).isEqualTo(70);
        assertThat(ended.err()).contains("cannot write to", "cli/target").hasLineCount(1);
    }

    /** With a large heap, the JVM's pointer size differs from the CDS archive's, and newer JVMs warn about that. */
    @Test
    @LongTest
    void optionsThatDoNotFitTheArchiveOfClassesAreNoTrouble() throws Exception {
        new KvProcess(directory).kv("--version"); // absorbs any notice about waiting for the CDS archive
        KvProcess kv = new KvProcess(directory).variable("KV_JAVA_OPTS", "-XX:-UseCompressedOops");

        assertThat(kv.kv("put", "a", "1").err()).isEmpty();
        assertThat(kv.kv("get", "a").out()).isEqualTo("1");
    }

    /** Creates an unbuilt repository whose files are older than any build. */
    private Path repository(String name) throws IOException {
        Path repository = Files.createDirectory(directory.resolve(name));
        Files.createDirectories(source(repository).getParent());
        Files.copy(KvProcess.launcher(), repository.resolve("kv"));
        program(name + "/.mvn/run", Files.readString(KvProcess.launcher().resolveSibling(".mvn/run")));
        for (Path file :
                new Path[] {repository.resolve("pom.xml"), repository.resolve("cli/pom.xml"), source(repository)}) {
            Files.writeString(file, "first");
            date(file, Duration.ofHours(-1));
        }
        return repository;
    }

    private static Path source(Path repository) {
        return repository.resolve("cli/src/main/Main.java");
    }

    private static void date(Path file, Duration fromNow) throws IOException {
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().plus(fromNow)));
    }

    private KvProcess.Ended run(Path repository, String... arguments) throws Exception {
        return KvProcess.withoutLauncher(directory)
                .variable("JAVA_HOME", "")
                .variable("KVSTORE_RECORD", "")
                .variable("ARCHIVES", archives().toString())
                .variable("BUILDS", builds.toString())
                .variable("XDG_CACHE_HOME", directory.resolve("cache").toString())
                .variable("REPOSITORY", repository.toString())
                .shell("PATH=\"$PWD/bin:$PWD/jdk/bin:$PATH\" \"$REPOSITORY/kv\" " + String.join(" ", arguments));
    }

    private Path program(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file;
    }
}
