package kvstore.simple.leveled;

import java.io.IOException;
import kvstore.simple.KeyValue;
import kvstore.simple.lsm.SSTable;
import org.jspecify.annotations.Nullable;

/** An open, non-empty table with its place in the tree. Table format 1 stores no filter, so it is built on opening. */
record Table(long number, int level, SSTable file, Bloom filter) {
    Table(long number, int level, SSTable file) {
        this(number, level, file, new Bloom(file.keys()));
    }

    /** Returns the key's entry, which may be a tombstone, or {@code null} if there is none. */
    @Nullable
    KeyValue get(byte[] key) throws IOException {
        return filter.mightContain(key) ? file.get(key) : null;
    }

    byte[] firstKey() {
        return file.firstKey();
    }

    byte[] lastKey() {
        return file.lastKey();
    }

    @Override
    public String toString() {
        return "table " + number + " on level " + level;
    }
}
