package kvstore.view;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Pattern;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.Reader;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import org.jspecify.annotations.Nullable;

/**
 * A named part of a store's keys, comparable to a column family in RocksDB. A key space is an immutable key prefix, so
 * it need not be created, opened or closed. The {@code in} methods apply it to a store, transaction, snapshot or batch:
 *
 * <pre>{@code
 * KeySpace users = KeySpace.named("users");
 * KeySpace emails = KeySpace.named("emails");
 *
 * WriteBatch batch = new WriteBatch();
 * users.in(batch).put(id, user);
 * emails.in(batch).put(email, id);
 * store.write(batch); // atomic across both key spaces
 *
 * byte[] found = users.in(store).get(id);
 * }</pre>
 *
 * <p><b>Stored format.</b> A key is stored as the name in ASCII, a colon, and the key's bytes. A name has no colon, so
 * key spaces never overlap. Keys may be empty, and the prefix counts towards {@link Limits#MAX_KEY_BYTES}.
 *
 * <p><b>Shards.</b> A name may contain one hash tag, as in <code>{shop}users</code>. Key spaces with the same tag are
 * on one shard, so batches and transactions can span them even on sharded servers. If the name has no tag, keys are
 * distributed individually.
 */
public final class KeySpace {
    /** All keys of a store, without a prefix. */
    static final KeySpace WHOLE_STORE = new KeySpace("", new byte[0]);

    private static final int MAX_NAME_LENGTH = 255;
    private static final Pattern NAME = Pattern.compile("[\\w.-]*+(\\{[\\w.-]++\\}[\\w.-]*+)?");

    private final String name;
    private final byte[] prefix;
    private final KeyRange range;

    private KeySpace(String name, byte[] prefix) {
        this.name = name;
        this.prefix = prefix;
        this.range = KeyRange.prefix(prefix);
    }

    /**
     * Returns the key space with this name.
     *
     * @param name 1 to 255 ASCII letters, digits, {@code _}, {@code .} and {@code -}, with at most one hash tag
     */
    public static KeySpace named(String name) {
        if (name.isEmpty()
                || name.length() > MAX_NAME_LENGTH
                || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("a key space's name has 1 to " + MAX_NAME_LENGTH
                    + " ASCII letters, digits, '_', '.' or '-', and at most one {hash-tag}: name=" + name);
        }
        return new KeySpace(name, (name + ':').getBytes(US_ASCII));
    }

    /**
     * The keys of one key space in a store or transaction. Keys and ranges exclude the prefix. Each method has the
     * guarantees of the store's or transaction's method of the same name.
     */
    public interface View extends Reader {
        /** Sets the value of a key. */
        void put(byte[] key, byte[] value) throws IOException;

        /** Sets a value with a time to live (TTL). */
        void put(byte[] key, byte[] value, Duration timeToLive) throws IOException;

        /** Deletes a key. A missing key is not an error. */
        void delete(byte[] key) throws IOException;

        /** Deletes all keys of a range. An open bound extends to the start or end of the key space. */
        void deleteRange(KeyRange range) throws IOException;

        /** Deletes all keys of the key space, with the guarantees of {@link #deleteRange}. */
        default void clear() throws IOException {
            deleteRange(KeyRange.all());
        }
    }

    /** Adds operations on one key space to a {@link WriteBatch}. Keys and ranges exclude the prefix. */
    public static final class Batch {
        private final KeySpace space;
        private final WriteBatch batch;

        private Batch(KeySpace space, WriteBatch batch) {
            this.space = space;
            this.batch = Objects.requireNonNull(batch, "batch");
        }

        /** See {@link WriteBatch#put(byte[], byte[])}. */
        public Batch put(byte[] key, byte[] value) {
            batch.put(space.toStored(key), value);
            return this;
        }

        /** See {@link WriteBatch#put(byte[], byte[], Duration)}. */
        public Batch put(byte[] key, byte[] value, Duration timeToLive) {
            batch.put(space.toStored(key), value, timeToLive);
            return this;
        }

        /** See {@link WriteBatch#delete}. */
        public Batch delete(byte[] key) {
            batch.delete(space.toStored(key));
            return this;
        }

        /** See {@link WriteBatch#deleteRange}. An open bound extends to the start or end of the key space. */
        public Batch deleteRange(KeyRange range) {
            batch.deleteRange(space.toStored(range));
            return this;
        }
    }

    /** Returns a thread-safe view that reads and writes the store directly. */
    public View in(KeyValueStore store) {
        return new PrefixReader.OfStore(this, store);
    }

    /** Returns a view whose reads and writes are part of the transaction. */
    public View in(StoreTransaction transaction) {
        return new PrefixReader.OfTransaction(this, transaction);
    }

    /**
     * Returns a read-only view, usually of a {@link kvstore.Snapshot}. It is valid for as long as the reader is.
     *
     * @throws IllegalArgumentException if the reader is already the view of a key space
     */
    public Reader in(Reader reader) {
        return new PrefixReader(this, checkNotPrefixed(reader));
    }

    /** With two prefixes, every key would be absent. */
    Reader checkNotPrefixed(Reader reader) {
        if (prefix.length > 0 && reader instanceof PrefixReader view) {
            throw new IllegalArgumentException("the source is already a view of " + view.space + ", and " + this
                    + " would add a second prefix; pass the transaction, snapshot or store itself");
        }
        return reader;
    }

    /** Returns a view that adds operations to the batch. One batch can hold operations on several key spaces. */
    public Batch in(WriteBatch batch) {
        return new Batch(this, batch);
    }

    public String name() {
        return name;
    }

    /** Returns the range of stored keys that belong to this key space, for example to compact or watch it. */
    public KeyRange range() {
        return range;
    }

    byte[] toStored(byte[] key) {
        byte[] stored = Arrays.copyOf(prefix, prefix.length + key.length);
        System.arraycopy(key, 0, stored, prefix.length, key.length);
        return stored;
    }

    KeyRange toStored(KeyRange keys) {
        byte[] from = keys.from();
        byte[] to = keys.to();
        return KeyRange.of(from == null ? prefix : toStored(from), to == null ? range.to() : toStored(to));
    }

    byte[] fromStored(byte[] stored) {
        return Arrays.copyOfRange(stored, prefix.length, stored.length);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeySpace space && name.equals(space.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return "KeySpace[" + name + "]";
    }
}
