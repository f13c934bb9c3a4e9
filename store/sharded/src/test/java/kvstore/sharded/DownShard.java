package kvstore.sharded;

import java.io.IOException;
import java.util.List;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import org.jspecify.annotations.Nullable;

/** A shard whose server is unreachable. */
final class DownShard implements Shard {
    private static IOException failure() {
        return new IOException("a is down");
    }

    @Override
    public KeyValueStore store() throws IOException {
        throw failure();
    }

    @Override
    public boolean write(WriteBatch batch, byte[] record) throws IOException {
        throw failure();
    }

    @Override
    public boolean replaceRecord(byte @Nullable [] expected, byte[] next) throws IOException {
        throw failure();
    }

    @Override
    public List<byte @Nullable []> values(List<byte[]> keys) throws IOException {
        throw failure();
    }

    @Override
    public void close() {}
}
