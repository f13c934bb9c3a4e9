package kvstore.simple.lsm;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kvstore.StoreOptions;
import kvstore.VerifyReport.FileReport;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.simple.adapter.SimpleEngine;
import kvstore.simple.adapter.StoreFactory;

/** The simple engine of week 2. */
public final class SimpleLsmEngine extends SimpleEngine {
    public SimpleLsmEngine() {
        super(new SimpleLsmFactory(), "Teaching LSM Tree", 2);
    }

    @Override
    protected StoreFactory factoryFor(StoreOptions options) {
        return new SimpleLsmFactory(options.hasBackgroundWork() ? BackgroundTask.THREADS : null);
    }

    @Override
    protected List<FileReport> verifyTables(DataDirectory directory) throws IOException {
        List<FileReport> files = new ArrayList<>();
        for (int number :
                IntStream.range(0, SSTable.numbersIn(directory).size()).toArray()) {
            files.add(verifyFile(directory, FileNames.table(number), "table", () -> SSTable.verify(directory, number)));
        }
        return files;
    }
}
