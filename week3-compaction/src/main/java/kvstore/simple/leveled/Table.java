package kvstore.simple.leveled;

import java.io.IOException;
import kvstore.codec.Printable;
import kvstore.directory.FileNames;
import kvstore.simple.KeyValue;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;

/** An open, non-empty table with its place in the tree. Its filter is built on opening, from the hashes of its keys. */
record Table(long number, int level, TableFile file, Bloom filter) {
    Table(long number, int level, TableFile file) throws IOException {
        this(number, level, file, new Bloom(file.keyHashes()));
    }

    /** Returns the key's entry, which may be a tombstone, or {@code null} if there is none. */
    @Nullable
    KeyValue get(byte[] key) throws IOException {
        return filter.mightContain(TableFile.hashOf(key)) ? file.get(key) : null;
    }

    byte[] firstKey() {
        return file.firstKey();
    }

    byte[] lastKey() {
        return file.lastKey();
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
