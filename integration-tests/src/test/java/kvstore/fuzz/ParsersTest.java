package kvstore.fuzz;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.admin.inspect.FileKind;
import kvstore.cli.shell.LineSource;
import kvstore.cli.shell.PipedLines;
import kvstore.cli.shell.Session;
import kvstore.cli.shell.Shell;
import kvstore.cli.shell.ShellOutput;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Output;
import kvstore.cli.terminal.Style;
import kvstore.cli.transfer.EntryLines;
import kvstore.cli.transfer.EntrySource;
import kvstore.cli.transfer.Importer;
import kvstore.cli.transfer.TextFile;
import kvstore.cli.transfer.csv.CsvEntries;
import kvstore.cli.transfer.csv.CsvOptions;
import kvstore.directory.FileNames;
import kvstore.inspect.FieldList;
import kvstore.io.ReadFile;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.sstable.SsTableInspector;
import kvstore.table.BlockTableInspector;
import kvstore.wal.LogInspector;
import org.junit.jupiter.api.DisplayName;

/**
 * P5, P10: arbitrary bytes as a file, import or command cause only the documented errors, within a small heap. Each
 * file is read twice, the second time with repaired checksums. {@code docs/labs/damage.md} explains how to fuzz for new
 * inputs.
 */
@DisplayName("P5, P10: arbitrary bytes cause only the documented errors")
@LongTest
public class ParsersTest {
    private static final Path FILE = Path.of("/data/file");

    @FuzzTest(maxDuration = "5m")
    void anyBytesAsALog(byte[] bytes) throws IOException {
        for (byte[] log : List.of(bytes, ChecksumRepair.ofLog(bytes))) {
            for (StorageEngine engine : StorageEngine.all()) {
                new SmallStore(engine).with(FileNames.LOG, log).read();
            }
            SimulatedDisk disk = SmallStore.diskWith(FILE, log);
            AllowedErrors.allowed(() -> LogInspector.describe(disk, FILE, line -> {}));
            cut(log, FileKind.LOG);
        }
    }

    @FuzzTest(maxDuration = "5m")
    void anyBytesAsATable(byte[] bytes) throws IOException {
        for (byte[] table : List.of(bytes, ChecksumRepair.ofTable(bytes))) {
            new SmallStore(StorageEngine.named("lsm")).withTable(table).read();
            new SmallStore(StorageEngine.named("leveled")).withTable(table).read();
            SimulatedDisk disk = SmallStore.diskWith(FILE, table);
            AllowedErrors.allowed(() -> SsTableInspector.describe(disk, FILE, line -> {}));
            AllowedErrors.allowed(() -> BlockTableInspector.describe(disk, FILE, line -> {}));
            cut(table, FileKind.TABLE_1);
            cut(table, FileKind.TABLE_2);
        }
    }

    @FuzzTest(maxDuration = "5m")
    void anyBytesAsAManifest(byte[] bytes) throws IOException {
        StorageEngine engine = StorageEngine.named("leveled");
        new SmallStore(engine).with(FileNames.MANIFEST, bytes).read();
        new SmallStore(engine)
                .with(FileNames.MANIFEST, ChecksumRepair.ofLog(bytes))
                .read();
    }

    @FuzzTest(maxDuration = "5m")
    void anyBytesAsTheStoreFile(byte[] bytes) throws IOException {
        inPlaceOf(FileNames.STORE, bytes);
        cut(bytes, FileKind.STORE);
    }

    @FuzzTest(maxDuration = "5m")
    void anyBytesAsTheInventory(byte[] bytes) throws IOException {
        inPlaceOf(FileNames.INVENTORY, bytes);
        cut(bytes, FileKind.INVENTORY);
    }

    @FuzzTest(maxDuration = "5m")
    void anyBytesAsAnImport(byte[] bytes) throws IOException {
        CsvOptions table = new CsvOptions(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0);
        for (Function<TextFile, EntrySource> format : List.<Function<TextFile, EntrySource>>of(
                EntryLines::ofExport, EntryLines::ofScan, file -> new CsvEntries(file, table))) {
            try (KeyValueStore store = SmallStore.empty(StorageEngine.named("map"))) {
                TextFile file = new TextFile(new ByteArrayInputStream(bytes), StandardCharsets.UTF_8);
                new Importer(store, (entries, read) -> {}, false).run(format.apply(file));
            } catch (IllegalArgumentException e) {
                AllowedErrors.requireMessage(e);
            }
        }
    }

    @FuzzTest(maxDuration = "5m")
    void anyBytesAsCommands(byte[] bytes) throws IOException {
        String text = new String(bytes, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
        if (text.contains(":save") || text.contains(":read")) {
            return; // these name files on the real disk, which must not be touched
        }
        PrintStream err = new PrintStream(new ByteArrayOutputStream(), false, StandardCharsets.UTF_8);
        try (KeyValueStore store = SmallStore.empty(StorageEngine.named("lsm"))) {
            Output out = new Output(new ByteArrayOutputStream());
            LineSource lines = new PipedLines(new ByteArrayInputStream(bytes));
            ShellOutput answers = new ShellOutput(out, err, Style.PLAIN, ShellOutput.Listener.PROGRAM);
            int status = new Shell(new Session(store, answers, lines)).run(lines);
            if (status == ExitStatus.INTERNAL) {
                throw new AssertionError("P5: a command ended in an internal error");
            }
        }
    }

    @FuzzTest(maxDuration = "5m")
    void anyBytesOfARedisClient(byte[] bytes) throws IOException {
        cut(bytes, FileKind.COMMANDS);
        cut(bytes, FileKind.REPLIES);
    }

    /** For any input, each byte belongs to exactly one field. */
    private static void cut(byte[] bytes, FileKind kind) throws IOException {
        SimulatedDisk disk = SmallStore.diskWith(FILE, bytes);
        FieldList fields = new FieldList(bytes);
        try (ReadFile file = disk.openRead(FILE)) {
            AllowedErrors.allowed(() -> kind.split(disk, FILE, file, fields));
        }
        fields.requireWhole();
    }

    private static void inPlaceOf(String name, byte[] bytes) throws IOException {
        for (byte[] lines : List.of(bytes, ChecksumRepair.ofLines(bytes))) {
            for (StorageEngine engine : StorageEngine.all()) {
                new SmallStore(engine).with(name, lines).read();
            }
        }
    }
}
