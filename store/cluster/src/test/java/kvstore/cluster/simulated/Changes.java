package kvstore.cluster.simulated;

import com.google.protobuf.ByteString;
import kvstore.net.v1.Change;

/** Factories for the changes of a write. A TTL of 0 means none. */
final class Changes {
    private Changes() {}

    static Change put(ByteString key, String value, int ttlMillis) {
        return Change.newBuilder()
                .setKey(key)
                .setValue(ByteString.copyFromUtf8(value))
                .setTtlMillis(ttlMillis)
                .build();
    }

    static Change delete(ByteString key) {
        return Change.newBuilder().setKind(Change.Kind.DELETE).setKey(key).build();
    }

    static Change touch(ByteString key, int ttlMillis) {
        return Change.newBuilder()
                .setKind(Change.Kind.TOUCH)
                .setKey(key)
                .setTtlMillis(ttlMillis)
                .build();
    }
}
