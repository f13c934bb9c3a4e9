package kvstore.simple.leveled;

import java.io.IOException;
import kvstore.codec.Printable;
import kvstore.directory.FileNames;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;

/**
 * An open, non-empty table with its place in the tree.
 *
 * @param filter {@code null} if filters are switched off
 */
record Table(
        long number, int level, TableFile file, @Nullable Bloom filter) {
    /** Builds the filter from the hashes of the table's keys, unless {@code bitsPerKey} is 0. */
    static Table of(long number, int level, TableFile file, int bitsPerKey) throws IOException {
        return new Table(number, level, file, bitsPerKey == 0 ? null : new Bloom(file.keyHashes(), bitsPerKey));
    }

    /** Returns the key's entry, which may be a tombstone, or {@code null} if there is none. */
    @Nullable
    KeyValue get(byte[] key) throws IOException {
        return filter == null || filter.mightContain(TableFile.hashOf(key)) ? file.get(key) : null;
    }

    byte[] firstKey() {
        return file.firstKey();
    }

    byte[] lastKey() {
        return file.lastKey();
    }

    boolean overlaps(Table other) {
        return Bytes.compare(firstKey(), other.lastKey()) <= 0 && Bytes.compare(other.firstKey(), lastKey()) <= 0;
    }

    /** Returns whether this table's entry is the newer one, if both tables have a key. */
    boolean isNewerThan(Table other) {
        return level < other.level || (level == other.level && number > other.number);
    }

    TablePart describe() {
        return new TablePart(
                FileNames.table(number),
                level,
                file.entryCount(),
                file.fileBytes(),
                Printable.of(firstKey()),
                Printable.of(lastKey()));
    }

    @Override
    public String toString() {
        return "table " + number + " on level " + level;
    }
}
