package kvstore.simple.lsm;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.simple.KeyValue;
import kvstore.simple.log.LogReplay;
import kvstore.simple.log.WriteAheadLog;

/**
 * The files {@code wal_<number>.log}. Such a sealed log has the writes of a frozen memtable until they are in a table.
 * There is at most one, but a power cut may bring back the one that was deleted before.
 */
final class SealedLogs {
    private final DataDirectory directory;

    SealedLogs(DataDirectory directory) {
        this.directory = directory;
    }

    /**
     * Durably gives the log's file a second name, so that it survives {@link WriteAheadLog#rewrite}. That hard link
     * copies no data. A rename would leave the store without {@code wal.log} for a moment.
     */
    void seal(WriteAheadLog log) throws IOException {
        directory.allowCourseLayout();
        String name = FileNames.sealedLog(log.describe().number());
        // A file system without hard links gets a copy, which a crash must not leave incomplete under that name.
        directory.disk().link(directory.file(FileNames.LOG), directory.file(FileNames.temporary(name)));
        directory.rename(FileNames.temporary(name), name);
    }

    /** Passes every operation of the sealed logs to {@code apply}, oldest first. */
    void replay(Consumer<KeyValue> apply) throws IOException {
        for (String name : names()) {
            LogReplay.replay(directory.disk(), directory.file(name), apply);
        }
    }

    /** Deletes all sealed logs. The next {@link #seal} makes that durable, before a newer table can exist. */
    void delete() throws IOException {
        for (String name : names()) {
            directory.delete(name);
        }
    }

    List<String> names() throws IOException {
        return FileNames.numbers(directory.list(), FileNames::sealedLogNumber).stream()
                .map(FileNames::sealedLog)
                .toList();
    }
}
