package kvstore.course.compare;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.Cursor;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.VerifyReport;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a remote store to {@link StorageEngine}, so that it can be compared with local engines. Every directory maps
 * to the same {@link ScratchKeys}, which are cleared whenever a different directory is opened.
 */
final class ServedEngine implements StorageEngine {
    private final ScratchKeys keys;
    private @Nullable Path last;

    ServedEngine(ScratchKeys keys) {
        this.keys = keys;
    }

    @Override
    public String name() {
        return keys.address();
    }

    @Override
    public String description() {
        return "on the network";
    }

    @Override
    public int week() {
        return 4;
    }

    @Override
    public KeyValueStore open(Path directory, StoreOptions options) throws IOException {
        if (!directory.equals(last)) {
            keys.clear();
            last = directory;
        }
        return new ForwardingStore(keys.client()) {
            @Override
            public void put(byte[] key, byte[] value) throws IOException {
                keys.put(key, value);
            }

            @Override
            public void delete(byte[] key) throws IOException {
                keys.delete(key);
            }

            @Override
            public byte @Nullable [] get(byte[] key) throws IOException {
                return keys.get(key);
            }

            @Override
            public Cursor scan(KeyRange range) throws IOException {
                return keys.scan(range);
            }

            @Override
            public void close() {} // the connection outlives each run
        };
    }

    @Override
    public VerifyReport verify(Path directory, StoreOptions options) {
        throw new UnsupportedOperationException("the files are the server's: address=" + name());
    }
}
