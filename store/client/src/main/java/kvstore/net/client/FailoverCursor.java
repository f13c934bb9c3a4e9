package kvstore.net.client;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.net.ConnectionLostException;
import kvstore.net.RefusedException;
import kvstore.net.Slots;
import kvstore.net.v1.Failure.Reason;

/**
 * A cursor with failover. If its server fails, it resumes on another one after the last key returned, so no key is
 * skipped or repeated. The remaining keys come from a later state, so this happens only if the server does not
 * guarantee a point-in-time view anyway and permits it in the {@code ScanPage}. A range within one hash tag is in one
 * shard, whose view is a point in time, so its scan never resumes.
 */
public final class FailoverCursor implements Cursor {
    /** Opens a cursor, blocking until a server responds. */
    public interface Opening {
        RemoteCursor open(KeyRange range) throws IOException;
    }

    private final Opening opening;
    private final boolean descending;
    private final boolean inOneShard;
    private KeyRange rest;
    private RemoteCursor cursor;

    private FailoverCursor(Opening opening, boolean descending, KeyRange range, RemoteCursor cursor) {
        this.opening = opening;
        this.descending = descending;
        this.inOneShard = Slots.ofRange(range).isPresent();
        this.rest = range;
        this.cursor = cursor;
    }

    public static FailoverCursor open(KeyRange range, boolean descending, Opening opening) throws IOException {
        return new FailoverCursor(opening, descending, range, opening.open(range));
    }

    @Override
    public boolean next() throws IOException {
        while (true) {
            try {
                return cursor.next();
            } catch (IOException e) {
                if (inOneShard || !cursor.mayGoOn() || !isOfServer(e)) {
                    throw e;
                }
                goOn();
            }
        }
    }

    private static boolean isOfServer(IOException failure) {
        return failure instanceof ConnectionLostException
                || (failure instanceof RefusedException refused
                        && (refused.reason() == Reason.UNAVAILABLE || refused.reason() == Reason.SNAPSHOT_GONE));
    }

    private void goOn() throws IOException {
        byte[] last = cursor.lastKey();
        if (last != null) {
            rest = descending
                    ? KeyRange.of(rest.from(), last)
                    : KeyRange.of(Arrays.copyOf(last, last.length + 1), rest.to());
        }
        RemoteCursor next = opening.open(rest);
        cursor.close();
        cursor = next;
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
    public void close() {
        cursor.close();
    }
}
