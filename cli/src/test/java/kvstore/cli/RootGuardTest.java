package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.RootAccess;
import kvstore.ports.FreePorts;
import kvstore.programs.ChildProcess;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Root's commands in the directory of a user without an account. In a command, {@code @} is that directory. */
@Timeout(120)
@EnabledIfSystemProperty(named = "user.name", matches = "root")
class RootGuardTest {
    private static final int USER = 54_321;
    private static final String ADVICE = "'sudo -u \\#" + USER + "'";

    @TempDir
    private Path directory;

    private Path users;
    private Path roots;

    @BeforeEach
    void createDirectory() throws IOException {
        users = giveAway(Files.createDirectory(directory.resolve("users")));
        roots = directory.resolve("roots");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "put a 1",
                "get a",
                "export -",
                "verify",
                "upgrade",
                "doctor",
                "serve --port 0",
                "follow 127.0.0.1:1",
                "node --check",
                "cluster stop --data @",
                "users list --data @",
                "restore backups --data @",
                "etcd import etcd.db --data @"
            })
    void commandInAnotherUsersDirectoryIsRefused(String line) {
        assertRefused(new Run(users), line);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"checkpoint @", "doctor @", "inspect @", "cluster recover --from @", "certs create a --dir @"})
    void otherArgumentsThatNameDataAreCheckedToo(String line) {
        assertRefused(new Run(roots), line);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backup @ --data none",
                "backup @/new/shop --data none",
                "cluster recover --from none --backup @/new"
            })
    void backupThatAnotherUserCouldRedirectIsRefused(String line) {
        assertRefused(new Run(roots), line);
    }

    @Test
    void anotherUsersStoreInRootsDirectoryIsRefused() throws IOException {
        Run run = new Run(roots);
        assertThat(run.kv("put", "a", "1")).isZero();
        giveAway(roots.resolve("STORE"));

        assertRefused(run, "get a");
    }

    @Test
    void rootsStoreInAnotherUsersDirectoryMustBeTransferredFirst() throws IOException {
        Run run = new Run(roots);
        assertThat(run.kv("put", "a", "1")).isZero();
        giveAway(roots);

        assertRefused(run, "get a");
        assertThat(run.errors()).contains("chown -R");
    }

    @Test
    void anotherUsersLinkIsNotFollowed() throws IOException {
        Path link = giveAway(Files.createSymbolicLink(directory.resolve("link"), Files.createDirectory(roots)));
        Run run =
                new Run(Files.createSymbolicLink(directory.resolve("own"), link).resolve("new"));

        assertThat(run.kv("put", "a", "1")).isEqualTo(ExitStatus.IO_ERROR);

        assertThat(run.errors()).contains("which root does not follow");
        assertThat(roots).isEmptyDirectory();
    }

    @Test
    void exportIsNeitherRedirectedNorInterceptedByAnotherUser() throws IOException {
        Run run = new Run(roots);
        run.kv("put", "a", "1");
        Path target = directory.resolve("target");
        Path link = giveAway(Files.createSymbolicLink(users.resolve("link"), target));
        Path shared = Files.setAttribute(Files.createDirectory(directory.resolve("shared")), "unix:mode", 01777);
        Path planted = giveAway(Files.createFile(shared.resolve("export")));

        assertThat(run.kv("export", link.toString())).isEqualTo(ExitStatus.IO_ERROR);
        assertThat(run.kv("export", planted.toString())).isEqualTo(ExitStatus.IO_ERROR);

        assertThat(target).doesNotExist();
        assertThat(planted).isEmptyFile();
        assertThat(run.kv("export", users.resolve("new").toString())).isEqualTo(ExitStatus.IO_ERROR);
        assertThat(run.kv("export", shared.resolve("new").toString())).isZero();
    }

    @Test
    void storeBelowAnotherUsersDirectoryIsRefused() {
        assertRefused(new Run(users.resolve("new/data")), "put a 1");
    }

    @ParameterizedTest
    @CsvSource({"777, data", "775, data", "777, .", "1777, ."})
    void directoryThatOtherUsersCanWriteIsRefused(String mode, String name) throws IOException {
        Path shared = Files.setAttribute(Files.createDirectory(roots), "unix:gid", USER);
        Files.setAttribute(shared, "unix:mode", Integer.parseInt(mode, 8));
        Run run = new Run(shared.resolve(name));

        assertThat(run.kv("put", "a", "1")).isEqualTo(ExitStatus.IO_ERROR);

        assertThat(run.errors()).contains("chmod go-w");
        assertThat(shared).isEmptyDirectory();
    }

    @Test
    void newNameInAStickyDirectoryIsTakenByTheCheck() throws IOException {
        Path sticky = Files.setAttribute(Files.createDirectory(roots), "unix:mode", 01777);

        RootAccess.checkData(sticky.resolve("new/data"));

        assertThat(sticky.resolve("new")).isEmptyDirectory();
        Run run = new Run(sticky.resolve("store"));
        assertThat(run.kv("export", "-")).isNotZero();
        assertThat(run.kv("put", "a", "1")).isZero();
        assertThat(run.kv("checkpoint", sticky.resolve("copy").toString())).isZero();
    }

    @Test
    void shellDoesNotWriteACheckpointIntoAnotherUsersDirectory() {
        Run run = new Run(roots).input("CHECKPOINT " + users + "\n");

        assertThat(run.kv()).isNotZero();

        assertThat(run.output() + run.errors()).contains(ADVICE);
        assertThat(users).isEmptyDirectory();
    }

    @Test
    void workingDirectoryMattersOnlyToCommandsOnALocalCluster() throws IOException {
        assertThat(inUsersDirectory("cluster", "status")).contains("no server answers");
        assertThat(inUsersDirectory("cluster", "recover", "--from", roots.toString()))
                .contains("there is no node");
        assertThat(inUsersDirectory("cluster", "stop")).contains(ADVICE);
    }

    private String inUsersDirectory(String... words) throws IOException {
        ProcessBuilder kv = new ProcessBuilder(ChildProcess.java(Main.class, words)).directory(users.toFile());
        kv.environment().put("KV_CONNECT", "127.0.0.1:" + FreePorts.firstOf(1));
        return ChildProcess.run(kv, Duration.ofMinutes(1)).output();
    }

    @Test
    void helpNeedsNoAccess() {
        assertThat(new Run(users).kv("put", "--help")).isZero();
    }

    private void assertRefused(Run run, String line) {
        String[] words = Stream.of(line.split(" ", -1))
                .filter(word -> !word.isEmpty())
                .map(word -> word.replace("@", users.toString()))
                .toArray(String[]::new);

        assertThat(run.kv(words)).as(run.errors()).isEqualTo(ExitStatus.IO_ERROR);
        assertThat(run.errors()).contains(ADVICE);
        assertThat(users).isEmptyDirectory();
    }

    private static Path giveAway(Path path) throws IOException {
        return Files.setAttribute(path, "unix:uid", USER, LinkOption.NOFOLLOW_LINKS);
    }
}
