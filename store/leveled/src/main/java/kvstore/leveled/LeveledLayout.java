package kvstore.leveled;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.Durability;
import kvstore.StoreOptions;
import kvstore.VerifyReport.FileReport;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.lsm.TableHandle;
import kvstore.lsm.TableLayer;
import kvstore.lsm.TableLayout;
import kvstore.table.TableLibraries;
import kvstore.wal.FirstLog;
import kvstore.wal.LogVerifier;

/**
 * The directory layout of the {@code leveled} engine: tables of either format, and a manifest that lists the live ones.
 */
final class LeveledLayout implements TableLayout {
    @Override
    public String engine() {
        return LeveledEngine.NAME;
    }

    /**
     * Creates the initial files, the manifest last. An existing empty manifest is left over from a crash and is
     * replaced; any other manifest indicates existing data.
     */
    @Override
    public void create(DataDirectory directory, StoreOptions options) throws IOException {
        if (directory.disk().exists(directory.file(FileNames.MANIFEST))
                && !Manifest.open(directory).state().isUnused()) {
            throw DataDirectory.missing(directory.file(FileNames.STORE));
        }
        boolean logged = options.durability() != Durability.NONE;
        if (logged) {
            FirstLog.createIn(directory, List.of(FileNames.MANIFEST));
        } else {
            FirstLog.requireNoData(directory, List.of(FileNames.MANIFEST));
        }
        Manifest.create(directory.path(), directory.disk(), ManifestState.EMPTY.withLog(logged));
    }

    /** @throws kvstore.compress.CompressionUnavailableException if the codec of an existing table cannot be loaded */
    @Override
    public TableLayer open(DataDirectory directory, StoreOptions options) throws IOException {
        LevelTables tables = new LevelTables(directory, options);
        try {
            TableLibraries.load(tables.current().handles().values().stream()
                    .map(TableHandle::table)
                    .toList());
            return tables;
        } catch (IOException | RuntimeException | Error e) {
            try (tables) {
                throw e;
            }
        }
    }

    /** Also verifies tables that the manifest does not list, so that a corrupt manifest cannot hide them. */
    @Override
    public List<FileReport> verify(DataDirectory directory) throws IOException {
        List<FileReport> reports = new ArrayList<>();
        if (directory.disk().exists(directory.file(FileNames.MANIFEST))) {
            reports.add(asManifest(LogVerifier.verify(directory, FileNames.MANIFEST)));
        }
        for (long number : FileNames.numbers(directory.list(), FileNames::tableNumber)) {
            reports.add(TableFiles.verify(directory.disk(), directory.file(FileNames.table(number))));
        }
        return reports;
    }

    private static FileReport asManifest(FileReport log) {
        return new FileReport(log.file(), "manifest", log.bytes(), log.entries(), log.note(), log.damage());
    }
}
