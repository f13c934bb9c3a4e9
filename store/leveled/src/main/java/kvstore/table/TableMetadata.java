package kvstore.table;

import java.io.IOException;
import java.util.zip.DataFormatException;
import kvstore.CorruptionException;
import kvstore.filter.BloomFilter;
import org.jspecify.annotations.Nullable;

/**
 * The sections of a table that stay in memory while it is open. Immutable.
 *
 * @param filter null if the table was written without one
 * @param memoryBytes the approximate heap usage of the index and the filter
 */
record TableMetadata(
        TableProperties properties,
        BlockIndex index,
        @Nullable BloomFilter filter,
        long memoryBytes) {

    /** Reads and verifies the sections. */
    static TableMetadata read(TableFile file) throws IOException {
        TableProperties properties = file.readProperties();
        BlockIndex index = IndexSection.load(file.path(), file.footer(), file.readIndex(), properties.blocks);
        byte[] filter = file.readFilter();
        return new TableMetadata(
                properties,
                index,
                filter.length == 0 ? null : decodeFilter(file, filter),
                index.memoryBytes() + filter.length);
    }

    private static BloomFilter decodeFilter(TableFile file, byte[] bytes) throws CorruptionException {
        try {
            return BloomFilter.of(bytes);
        } catch (DataFormatException e) {
            CorruptionException corruption = new CorruptionException(
                    file.path(), file.footer().filterOffset(), "a filter", String.valueOf(e.getMessage()));
            corruption.initCause(e);
            throw corruption;
        }
    }
}
