package kvstore.lsm;

import java.io.IOException;
import java.util.List;
import kvstore.StoreOptions;
import kvstore.VerifyReport.FileReport;
import kvstore.directory.DataDirectory;

/** Defines how an engine stores its tables in a directory. */
public interface TableLayout {
    /** Returns the name of the engine that uses this layout. */
    String engine();

    /**
     * Durably creates the initial files in a directory that is not a store yet. A crash may have left some of them
     * behind.
     */
    void create(DataDirectory directory, StoreOptions options) throws IOException;

    /**
     * Opens the tables in a directory without modifying it.
     *
     * @throws kvstore.CorruptionException if a table is corrupt, missing, or not the expected file
     */
    TableLayer open(DataDirectory directory, StoreOptions options) throws IOException;

    /** Verifies every byte of the tables and of the metadata that lists them. */
    List<FileReport> verify(DataDirectory directory) throws IOException;
}
