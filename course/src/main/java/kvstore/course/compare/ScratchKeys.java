package kvstore.course.compare;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.WriteBatch;
import kvstore.bench.process.AtExit;
import kvstore.net.KvClient;
import kvstore.net.Login;
import kvstore.view.KeySpace;
import org.jspecify.annotations.Nullable;

/**
 * A comparison's keys in a remote store that other clients may use too. They are in a key space with a random name, and
 * only that key space is ever deleted: by {@link #clear}, on close, and at JVM shutdown. Thread-safe.
 */
final class ScratchKeys implements Closeable {
    private static final int DELETED_AT_ONCE = 1_000;
    private static final int MAX_WRITES_IN_FLIGHT = 1 << 20;
    private static final int WRITE_TIMEOUT_SECONDS = 10;

    private final String address;
    private final KvClient client;
    private final KeySpace space =
            KeySpace.named("compare-" + HexFormat.of().toHexDigits(new SecureRandom().nextLong()));
    private final KeySpace.View keys;
    private final Closeable cleanup;

    /** After Ctrl-C the workload's threads still run, and a late write would outlive the deletion. */
    private final Semaphore writes = new Semaphore(MAX_WRITES_IN_FLIGHT);

    private volatile boolean closing;

    ScratchKeys(String address, Login login) throws IOException {
        this.address = address;
        this.client = KvClient.connect(address, login);
        this.keys = space.in(client);
        this.cleanup = AtExit.closing(this::remove);
    }

    String address() {
        return address;
    }

    /** Returns the connection, for questions about the server. Keys must go through this class. */
    KvClient client() {
        return client;
    }

    void put(byte[] key, byte[] value) throws IOException {
        if (!admitWrite()) {
            throw closed();
        }
        try {
            keys.put(key, value);
        } finally {
            writes.release();
        }
    }

    CompletableFuture<?> putAsync(byte[] key, byte[] value) {
        return admitWrite()
                ? client.putAsync(stored(key), value).whenComplete((_, _) -> writes.release())
                : CompletableFuture.failedFuture(closed());
    }

    void delete(byte[] key) throws IOException {
        keys.delete(key);
    }

    byte @Nullable [] get(byte[] key) throws IOException {
        return keys.get(key);
    }

    CompletableFuture<byte @Nullable []> getAsync(byte[] key) {
        return client.getAsync(stored(key));
    }

    Cursor scan(KeyRange range) throws IOException {
        return keys.scan(range);
    }

    private byte[] stored(byte[] key) {
        byte[] prefix = (space.name() + ':').getBytes(US_ASCII);
        return ByteBuffer.allocate(prefix.length + key.length)
                .put(prefix)
                .put(key)
                .array();
    }

    private boolean admitWrite() {
        return !closing && writes.tryAcquire();
    }

    private static IOException closed() {
        return new IOException("the comparison has ended");
    }

    /** Deletes the keys one by one: a range tombstone would raise the format of the server's store. */
    void clear() throws IOException {
        try (Cursor cursor = client.scan(space.range())) {
            WriteBatch batch = new WriteBatch();
            while (cursor.next()) {
                batch.delete(cursor.key());
                if (batch.size() == DELETED_AT_ONCE) {
                    client.writeEach(batch);
                    batch.clear();
                }
            }
            client.writeEach(batch);
        }
    }

    private void remove() throws IOException {
        closing = true;
        try (client) {
            boolean drained = writes.tryAcquire(MAX_WRITES_IN_FLIGHT, WRITE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            clear();
            if (!drained) {
                throw new IOException("a write is still in flight");
            }
        } catch (IOException e) {
            throw leftBehind(String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw leftBehind("interrupted", e);
        }
    }

    private IOException leftBehind(String reason, Exception cause) {
        return new IOException(
                "keys that start with " + space.name() + ": may be left at " + address + " (" + reason
                        + "); 'kv delete --prefix' removes them",
                cause);
    }

    @Override
    public void close() throws IOException {
        cleanup.close();
    }
}
