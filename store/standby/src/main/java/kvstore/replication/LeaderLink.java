package kvstore.replication;

import java.io.Closeable;
import java.io.IOException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.replication.v1.FetchReply;
import kvstore.replication.v1.FetchRequest;

/**
 * The transport from a standby to its leader.
 *
 * <p><b>Errors.</b> Methods throw {@link LeaderAwayException} if the leader is currently unreachable. No other
 * exception is retryable.
 */
public interface LeaderLink extends Closeable {
    FetchReply fetch(FetchRequest request) throws IOException;

    /** Scans the leader's key-value pairs. The cursor may observe concurrent writes. */
    Cursor scan(KeyRange range) throws IOException;

    /** Returns the leader's address, which is shown to users and persisted for the next start. */
    String address();
}
