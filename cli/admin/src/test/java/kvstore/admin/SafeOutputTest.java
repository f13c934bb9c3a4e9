package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kvstore.cli.Run;
import kvstore.cli.terminal.Environment.Terminals;
import kvstore.io.internal.OperatingSystem;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands do not damage a store, expose its data, or send its control characters to a terminal. */
class SafeOutputTest {
    @TempDir
    Path temporary;

    private Path data = Path.of("unused");
    private Run run = new Run(data);

    @BeforeEach
    void createStore() {
        data = temporary.resolve("data");
        run = new Run(data).variable("KV_ENGINE", "leveled");
        run.kv("put", "a", "1");
        run.kv("flush");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MANIFEST", "STORE", "LOCK", "wal.log", "sstable_99.db", "MANIFEST.tmp"})
    void outputNeverTakesTheNameOfAStoresFile(String name) throws IOException {
        String file = data.resolve(name).toString();

        assertThat(run.kv("export", file)).isEqualTo(2);
        assertThat(run.errors()).contains("is reserved for the store");
        assertThat(run.input("GET a\n:save --replace " + file + "\n").kv()).isEqualTo(2);

        assertThat(run.kv("verify")).isZero();
        assertThat(run.kv("export", data.resolve("all.jsonl").toString())).isZero();
        assertThat(run.kv("export", temporary.resolve(name).toString())).isZero();
    }

    @Test
    void exportDoesNotReachAStoresFileThroughALink() throws IOException {
        assumeFalse(OperatingSystem.isWindows());
        Path link = Files.createSymbolicLink(temporary.resolve("link"), data.resolve("MANIFEST"));

        assertThat(run.kv("export", link.toString())).isEqualTo(2);
    }

    @Test
    void exportStaysOutOfANodesDirectory() throws IOException {
        Path log = Files.createDirectories(temporary.resolve("n1/raft/current")).resolve("log_1");
        Files.writeString(temporary.resolve("n1/NODE"), "kvstore node 1\n");
        Files.writeString(log, "entries");

        assertThat(run.kv("export", log.toString())).isEqualTo(2);
        assertThat(log).hasContent("entries");
    }

    @Test
    void newExportsAndSavedSessionsArePrivate() throws IOException {
        assumeFalse(OperatingSystem.isWindows());
        run.kv("export", temporary.resolve("export").toString());
        run.input("GET a\n:save " + temporary.resolve("session") + "\n").kv();

        for (String name : List.of("export", "session")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(temporary.resolve(name))))
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void emptyStoreIsExportedAsAnEmptyFile() {
        run.kv("delete", "a");

        assertThat(run.kv("export", temporary.resolve("export").toString())).isZero();
        assertThat(temporary.resolve("export")).isEmptyFile();
    }

    @ParameterizedTest
    @ValueSource(strings = {"flush", "sync", "compact"})
    void maintenanceOfAMissingStoreNamesItsOperation(String command) {
        Run missing = new Run(temporary.resolve("missing"));

        assertThat(missing.kv(command)).isEqualTo(4);
        assertThat(missing.errors()).contains("nothing to " + command);
    }

    @Test
    void commandsThatOnlyReadChangeNoFile() throws IOException {
        run.kv("put", "b", "2");
        Files.delete(data.resolve("LOCK")); // as in a checkpoint
        Map<Path, String> before = contents();

        for (String command : List.of("verify", "doctor", "inspect")) {
            String manifest = data.resolve("MANIFEST").toString();
            assertThat(command.equals("inspect") ? run.kv(command, manifest) : run.kv(command))
                    .isLessThan(2);
            assertThat(contents()).as(command).isEqualTo(before);
        }
    }

    private Map<Path, String> contents() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.list(data)) {
            for (Path file : files.toList()) {
                contents.put(file.getFileName(), HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get KEY",
                "scan",
                "export -",
                "explain get KEY",
                "explain --json get KEY",
                "explain --json scan",
                "stats",
                "verify",
                "doctor",
                "inspect DIR/wal.log",
                "inspect --json DIR/wal.log",
                "delete --prefix KEY",
                "-v import KEY",
                "get --KEY",
                "KEY"
            })
    void noControlCharacterReachesATerminal(String command) {
        assumeFalse(OperatingSystem.isWindows());
        String title = "\033]0;x\007";
        String key = command.contains("import") ? title : title + "\u009B31m\u202E";
        Path directory = temporary.resolve(title);
        Run shown = new Run(directory);
        shown.kv("put", key, key);

        shown.terminals(new Terminals(false, true, true, true))
                .variable("NO_COLOR", "1")
                .kv(command.replace("KEY", key)
                        .replace("DIR", directory.toString())
                        .split(" "));

        // Only the carriage return that begins a progress bar is the program's own.
        String screen = shown.output() + shown.errors().replaceAll("\r(?=(ex|im)port )", "");
        assertThat(screen).isNotEmpty().doesNotContainPattern("[\\p{Cc}\\p{Cf}&&[^\\n\\t]]");
    }
}
