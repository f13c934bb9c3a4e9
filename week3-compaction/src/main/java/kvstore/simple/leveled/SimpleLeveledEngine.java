package kvstore.simple.leveled;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kvstore.StoreOptions;
import kvstore.VerifyReport.FileReport;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.simple.adapter.SimpleEngine;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.log.WriteAheadLog;
import kvstore.simple.lsm.SSTable;
import kvstore.simple.lsm.SimpleLsm;

/** The simple engine of week 3. */
public final class SimpleLeveledEngine extends SimpleEngine {
    public SimpleLeveledEngine() {
        super("simple-leveled", "Teaching Leveled LSM", 3);
    }

    @Override
    protected SimpleStore newStore(DataDirectory directory, WriteAheadLog log, StoreOptions options) {
        return new SimpleLsm(log, new LeveledTables(directory, options.memtableBytes()), options.memtableBytes());
    }

    @Override
    protected void createFiles(DataDirectory directory) throws IOException {
        // Reading an existing manifest throws if it is another program's file, which must not be overwritten.
        boolean exists = directory.list().contains(FileNames.MANIFEST);
        ManifestFile.write(directory, exists ? ManifestFile.read(directory) : Map.of());
    }

    @Override
    protected List<FileReport> verifyTables(DataDirectory directory) throws IOException {
        List<Long> numbers = new ArrayList<>();
        List<FileReport> files = new ArrayList<>();
        files.add(verifyFile(directory, FileNames.MANIFEST, "manifest", () -> {
            numbers.addAll(ManifestFile.read(directory).keySet());
            return numbers.size();
        }));
        for (long number : numbers) {
            files.add(verifyFile(directory, FileNames.table(number), "table", () -> SSTable.verify(directory, number)));
        }
        return files;
    }
}
