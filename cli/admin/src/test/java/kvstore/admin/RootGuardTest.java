package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.stream.Stream;
import kvstore.cli.Main;
import kvstore.cli.Run;
import kvstore.cli.terminal.AtomicFile;
import kvstore.cli.terminal.ExitStatus;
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

/** Root's commands and the files of a user without an account. In a command, {@code @} is that user's store. */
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
        giveAway(Files.createFile(users.resolve("LOCK")));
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
    void commandInAnotherUsersStoreIsRefused(String line) {
        assertRefused(new Run(users), line);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"checkpoint @", "doctor @", "inspect @", "cluster recover --from @", "certs create a --dir @"})
    void otherArgumentsThatNameDataAreCheckedToo(String line) {
        assertRefused(new Run(roots), line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup @ --data none", "cluster recover --from none --backup @"})
    void anotherUsersBackupsAreRefused(String line) {
        assertRefused(new Run(roots), line);
    }

    @Test
    void anotherUsersStoreInRootsDirectoryIsRefused() throws IOException {
        Run run = new Run(roots);
        assertThat(run.kv("put", "a", "1")).isZero();
        giveAway(roots.resolve("STORE"));

        assertRefused(run, "get a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LOCK", "wal.log", "any"})
    void anotherUsersLinkInsideTheDirectoryIsRefused(String name) throws IOException {
        Path target = Files.writeString(directory.resolve("target"), "kept");
        giveAway(Files.createSymbolicLink(giveAway(Files.createDirectory(roots)).resolve(name), target));
        Run run = new Run(roots);

        assertThat(run.kv("put", "a", "1", "--create")).isEqualTo(ExitStatus.IO_ERROR);

        assertThat(run.errors()).contains("which root does not follow");
        assertThat(target).hasContent("kept");
    }

    /** The owner of the directory replaces the unfinished file, which is about to get the old file's owner. */
    @Test
    void replacedFileDoesNotPassItsOwnerThroughALink() throws IOException {
        Path target = Files.setAttribute(Files.createFile(directory.resolve("target")), "unix:mode", 0400);
        Path export = giveAway(Files.createFile(users.resolve("export")));
        Path unfinished = users.resolve("export." + ProcessHandle.current().pid() + ".part");

        try {
            AtomicFile.writePrivate(export, _ -> {
                Files.delete(unfinished);
                Files.createSymbolicLink(unfinished, target);
            });
        } catch (FileSystemException e) {
            // Some systems refuse to set the mode of a link.
        }

        assertThat(Files.getAttribute(target, "unix:uid")).isEqualTo(0);
        assertThat(Files.getPosixFilePermissions(target)).containsExactly(PosixFilePermission.OWNER_READ);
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
        assertThat(run.kv("export", shared.resolve("new").toString())).isZero();
    }

    @ParameterizedTest
    @CsvSource({"755, data", "755, .", "777, new/data", "2775, data", "777, .", "1777, ."})
    void rootWorksInAnotherUsersCheckoutOrVolume(String mode, String name) throws IOException {
        Path volume = Files.setAttribute(giveAway(Files.createDirectory(roots)), "unix:gid", USER);
        Files.setAttribute(volume, "unix:mode", Integer.parseInt(mode, 8));
        Run run = new Run(volume.resolve(name));

        assertThat(run.kv("put", "a", "1")).as(run::errors).isZero();
        assertThat(run.kv("get", "a")).as(run::errors).isZero();
        assertThat(run.kv("export", volume + "/out.jsonl")).as(run::errors).isZero();
        assertThat(run.kv("checkpoint", volume + "/copy")).as(run::errors).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"HELP", "PUT a 1"})
    void linkThatIsPlantedWhileAScriptRunsIsNotFollowed(String first) throws Exception {
        Run other = new Run(roots);
        assertThat(other.kv("put", "mode", "original")).isZero();
        String[] files = roots.toFile().list();
        Path store =
                giveAway(Files.createDirectory(directory.resolve("volume"))).resolve("store");
        Process shell = new ProcessBuilder(ChildProcess.java(Main.class, "--data", store.toString(), "-e", "lsm"))
                .redirectErrorStream(true)
                .start();
        try (BufferedReader answers = shell.inputReader()) {
            try (Writer lines = shell.outputWriter()) {
                lines.append(first).append('\n').flush();
                assertThat(answers.readLine()).isNotNull();

                if (Files.exists(store)) {
                    Files.move(store, store.resolveSibling("moved"));
                }
                giveAway(Files.createSymbolicLink(store, roots));
                lines.append("PUT mode overwritten\nFLUSH\n");
            }

            assertThat(answers.readAllAsString()).containsAnyOf("another user's link", "replaced");
            assertThat(shell.waitFor()).isEqualTo(ExitStatus.IO_ERROR);
        } finally {
            shell.destroyForcibly();
        }
        assertThat(roots.toFile().list()).containsExactlyInAnyOrder(files);
        other.kv("get", "mode");
        assertThat(other.output()).isEqualTo("original");
    }

    @Test
    void shellDoesNotWriteACheckpointIntoAnotherUsersStore() {
        Run run = new Run(roots).input("CHECKPOINT " + users + "\n");

        assertThat(run.kv()).isNotZero();

        assertThat(run.output() + run.errors()).contains(ADVICE);
        assertThat(users.toFile().list()).containsExactly("LOCK");
    }

    @Test
    void workingDirectoryMattersOnlyToCommandsOnALocalCluster() throws IOException {
        assertThat(inUsersDirectory("cluster", "status")).contains("no server answers");
        assertThat(inUsersDirectory("cluster", "recover", "--from", roots.toString()))
                .contains("there is no node");

        giveAway(Files.createDirectories(users.resolve("cluster/node1")));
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
        assertThat(users.toFile().list()).containsExactly("LOCK");
    }

    private static Path giveAway(Path path) throws IOException {
        return Files.setAttribute(path, "unix:uid", USER, LinkOption.NOFOLLOW_LINKS);
    }
}
