package kvstore.cli.store;

import java.io.IOException;
import java.util.Optional;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.Failures;
import kvstore.cli.terminal.Suggestion;

/** Deletion of all keys with a prefix, with the checks and messages that {@code kv delete} and the shell share. */
public final class PrefixDeletion {
    private final KeyRange range;
    private final String shown;
    private final boolean rangeTombstones;

    /**
     * @param rangeTombstones whether the store deletes a range with one range tombstone, which is atomic and raises the
     *     format of its directory
     * @throws IllegalArgumentException if the prefix is empty
     */
    public PrefixDeletion(byte[] prefix, boolean rangeTombstones) {
        if (prefix.length == 0) {
            throw new IllegalArgumentException("the prefix is empty, which would delete every key; name a prefix");
        }
        this.range = KeyRange.prefix(prefix);
        this.shown = "'" + Escaping.visible(prefix) + "'";
        this.rangeTombstones = rangeTombstones;
    }

    public KeyRange range() {
        return range;
    }

    /** Returns whether the store has a key with the prefix. */
    public boolean matchesAnyKey(KeyValueStore store) throws IOException {
        try (Cursor cursor = store.scan(range)) {
            return cursor.next();
        }
    }

    /** Returns the message for a prefix that matches no key. */
    public String noMatch() {
        return "nothing was deleted: " + Suggestion.withoutStar(range).orElse("no key starts with " + shown);
    }

    /** Describes the irreversible effects, in a sentence without a full stop. */
    public String consequence() {
        return "All keys that start with " + shown + " will be deleted"
                + (rangeTombstones ? ", and older releases can then no longer open this store" : "");
    }

    /** Deletes the keys. Their number is unknown, because a range tombstone does not read them. */
    public void run(KeyValueStore store) throws IOException {
        try {
            store.deleteRange(range);
        } catch (IOException e) {
            String state =
                    rangeTombstones ? "the deletion may not have been applied" : "only some keys may have been deleted";
            throw new IOException(Failures.message(e) + "; " + state + ", so run the command again to finish it", e);
        }
    }

    /** Returns whether a key ends in {@code *}, and so may have been meant as a prefix. */
    public static boolean looksLikePattern(byte[] key) {
        return key.length > 0 && key[key.length - 1] == '*';
    }

    /** Returns a hint if a key that {@linkplain #looksLikePattern looks like a pattern} does not exist. */
    public static Optional<String> insteadOfPattern(byte[] key, KeyValueStore store) throws IOException {
        return looksLikePattern(key) && store.get(key) == null
                ? Optional.of("there is no key '" + Escaping.visible(key)
                        + "', so nothing was deleted; for all keys with a prefix, use --prefix without the *")
                : Optional.empty();
    }
}
