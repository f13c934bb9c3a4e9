package kvstore.simple.leveled;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.Compression;
import kvstore.StoreOptions;
import kvstore.VerifyReport.FileReport;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.simple.adapter.SimpleEngine;
import kvstore.simple.adapter.StoreFactory;
import kvstore.simple.lsm.BackgroundTask;

/** The simple engine of week 3. */
public final class SimpleLeveledEngine extends SimpleEngine {
    public SimpleLeveledEngine() {
        super(new SimpleLeveledFactory(), "Teaching LSM with Levels", 3);
    }

    @Override
    protected StoreFactory factoryFor(StoreOptions options) {
        Settings.Compaction policy = switch (options.compaction()) {
            case LEVELED -> Settings.Compaction.LEVELED;
            case TIERED -> Settings.Compaction.TIERED;
        };
        Settings settings = new Settings(
                options.isCompacting() ? policy : Settings.Compaction.NONE,
                options.tables().filterBitsPerKey(),
                options.tables().compression() != Compression.NONE,
                options.blockCacheBytes());
        return new SimpleLeveledFactory(settings, options.hasBackgroundWork() ? BackgroundTask.THREADS : null);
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
            files.add(
                    verifyFile(directory, FileNames.table(number), "table", () -> TableFile.verify(directory, number)));
        }
        return files;
    }
}
