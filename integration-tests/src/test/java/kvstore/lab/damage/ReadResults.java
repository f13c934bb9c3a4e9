package kvstore.lab.damage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.lab.Entries;

/**
 * The results of reading a whole store: a get of every key, a forward scan and a reverse scan. A read may fail with a
 * corruption error, but all data that is returned must be correct.
 */
final class ReadResults {
    private final Map<String, Optional<String>> gets = new HashMap<>();
    private final Scan forward = new Scan();
    private final Scan backward = new Scan();
    private final List<CorruptionException> damage = new ArrayList<>();

    private static final class Scan {
        private final List<Map.Entry<String, String>> entries = new ArrayList<>();
        private boolean complete;

        void read(Cursor opened) throws IOException {
            try (Cursor cursor = opened) {
                while (cursor.next()) {
                    entries.add(Map.entry(Entries.text(cursor.key()), Entries.text(cursor.value())));
                }
            }
            complete = true;
        }

        boolean agreesWith(NavigableMap<String, String> contents) {
            int count = entries.size();
            return (complete ? count == contents.size() : count <= contents.size())
                    && new ArrayList<>(contents.entrySet()).subList(0, count).equals(entries);
        }
    }

    static ReadResults of(KeyValueStore store, NavigableSet<String> keys) throws IOException {
        ReadResults answers = new ReadResults();
        for (String key : keys) {
            answers.unlessDamaged(() -> {
                byte[] value = store.get(Entries.bytes(key));
                answers.gets.put(key, Optional.ofNullable(value).map(Entries::text));
            });
        }
        answers.unlessDamaged(() -> answers.forward.read(store.scan(KeyRange.all())));
        answers.unlessDamaged(() -> answers.backward.read(store.scanReverse(KeyRange.all())));
        return answers;
    }

    private interface Question {
        void ask() throws IOException;
    }

    private void unlessDamaged(Question question) throws IOException {
        try {
            question.ask();
        } catch (CorruptionException e) {
            damage.add(e);
        }
    }

    /** Returns the exceptions of the reads that failed. */
    List<CorruptionException> damage() {
        return damage;
    }

    /** Returns whether all returned data is consistent with the given contents. */
    boolean agreeWith(NavigableMap<String, String> contents) {
        return gets.entrySet().stream()
                        .allMatch(get -> get.getValue().equals(Optional.ofNullable(contents.get(get.getKey()))))
                && forward.agreesWith(contents)
                && backward.agreesWith(contents.descendingMap());
    }

    @Override
    public String toString() {
        return "gets " + gets + ", scan " + forward.entries + ", reverse " + backward.entries;
    }
}
