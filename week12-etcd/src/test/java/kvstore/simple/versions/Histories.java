package kvstore.simple.versions;

import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import kvstore.KeyRange;
import kvstore.simple.KeyValue;

/** A short notation for the tests: {@code "a=1 b"} puts {@code a} and deletes {@code b}. */
final class Histories {
    static final int NO_LIMIT = Integer.MAX_VALUE;

    private Histories() {}

    static List<KeyValue> changes(String text) {
        return Arrays.stream(text.split(" ", -1))
                .map(word -> word.split("=", 2))
                .map(parts -> parts.length == 2 ? put(parts[0], parts[1]) : tombstone(parts[0]))
                .toList();
    }

    static Revision revision(long number, String changes) {
        return new Revision(number, changes(changes));
    }

    /** Writes one revision for each text. */
    static void write(VersionedStore store, String... revisions) throws IOException {
        for (String revision : revisions) {
            store.write(changes(revision));
        }
    }

    static List<KeyValue> allAt(VersionedStore store, long revision) throws IOException {
        return store.range(KeyRange.all(), revision, NO_LIMIT);
    }
}
