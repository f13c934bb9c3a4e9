package kvstore.simple.versions;

import java.io.IOException;
import java.util.Arrays;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.ManagedStore;
import org.jspecify.annotations.Nullable;

/**
 * The engine's keys that begin with one byte, presented without that byte. Namespaces never see each other's keys, but
 * they share the engine, so one batch can change several of them atomically.
 */
final class Namespace {
    private final ManagedStore engine;
    private final byte prefix;

    Namespace(ManagedStore engine, char prefix) {
        this.engine = engine;
        this.prefix = (byte) prefix;
    }

    /** Returns a put for a batch of the engine. Writes nothing. */
    KeyValue put(byte[] key, byte[] value) {
        return new KeyValue(prefixed(key), value);
    }

    /** Returns a deletion for a batch of the engine. Writes nothing. */
    KeyValue delete(byte[] key) {
        return new KeyValue(prefixed(key), null);
    }

    byte @Nullable [] get(byte[] key) throws IOException {
        return engine.get(prefixed(key));
    }

    /** Iterates over the keys that are at least {@code from}. The iterator is valid until the engine's next write. */
    EntryIterator scan(byte[] from) throws IOException {
        EntryIterator entries = engine.scan(prefixed(from));
        return () -> {
            KeyValue entry = entries.next();
            if (entry == null || entry.key()[0] != prefix) {
                return null;
            }
            return new KeyValue(Arrays.copyOfRange(entry.key(), 1, entry.key().length), entry.value());
        };
    }

    private byte[] prefixed(byte[] key) {
        return Concat.of(new byte[] {prefix}, key);
    }
}
