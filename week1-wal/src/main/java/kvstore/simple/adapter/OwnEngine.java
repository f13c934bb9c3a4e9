package kvstore.simple.adapter;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.VerifyReport;
import kvstore.directory.DataDirectory;
import kvstore.simple.log.WriteAheadLog;

/** The engine of an empty-file exercise. The store has a subdirectory to itself, so any file name is free. */
public abstract class OwnEngine extends SimpleEngine {
    private static final String FILES = "files";

    protected OwnEngine(String name, String description, int week, StoreCreator creator) {
        super(new Factory(name, creator), description, week);
    }

    private record Factory(String name, StoreCreator creator) implements StoreFactory {
        @Override
        public SimpleStore newStore(DataDirectory directory, WriteAheadLog log, long memtableBytes) {
            return creator.create(directory.disk(), directory.file(FILES), memtableBytes);
        }

        @Override
        public void createFiles(DataDirectory directory) throws IOException {
            directory.disk().createDirectories(directory.file(FILES));
        }

        @Override
        public boolean hasOwnLog() {
            return true;
        }
    }

    @Override
    public KeyValueStore openReadOnly(Path path, StoreOptions options) {
        throw new UnsupportedOperationException(name() + " may write during recovery; open a copy of its directory");
    }

    @Override
    public VerifyReport verify(Path path, StoreOptions options) {
        throw new UnsupportedOperationException(
                "only " + name() + " knows the format of its files; scan the whole store to find corruption");
    }
}
