package kvstore.internal;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import kvstore.Cursor;

/** Forwards all calls to another cursor. Subclasses override some of them. */
public abstract class ForwardingCursor implements Cursor {
    protected final Cursor cursor;

    protected ForwardingCursor(Cursor cursor) {
        this.cursor = cursor;
    }

    @Override
    public boolean next() throws IOException {
        return cursor.next();
    }

    @Override
    public byte[] key() {
        return cursor.key();
    }

    @Override
    public byte[] value() {
        return cursor.value();
    }

    @Override
    public Optional<Duration> timeToLive() {
        return cursor.timeToLive();
    }

    @Override
    public Optional<Instant> expiry() {
        return cursor.expiry();
    }

    @Override
    public void close() throws IOException {
        cursor.close();
    }
}
