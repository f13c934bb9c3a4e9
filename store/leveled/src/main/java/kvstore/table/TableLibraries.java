package kvstore.table;

import java.util.Collection;
import java.util.EnumSet;
import java.util.Set;
import kvstore.Compression;
import kvstore.compress.BlockCodec;
import kvstore.compress.CompressionUnavailableException;
import kvstore.sorted.SortedTable;

/** Eagerly loads the compression libraries that are needed to read tables. */
public final class TableLibraries {
    private TableLibraries() {}

    /** Loads the libraries that the given tables need. */
    public static void load(Collection<? extends SortedTable> tables) throws CompressionUnavailableException {
        Set<Compression> needed = EnumSet.noneOf(Compression.class);
        for (SortedTable table : tables) {
            if (table instanceof BlockTable blocks) {
                needed.add(blocks.properties().compression);
            }
        }
        for (Compression compression : needed) {
            BlockCodec.of(compression).load();
        }
    }
}
