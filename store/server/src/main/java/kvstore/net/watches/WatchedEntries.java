package kvstore.net.watches;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import kvstore.KeyRange;
import kvstore.net.v1.Failure;
import org.jspecify.annotations.Nullable;

/**
 * The data source of {@link Watches}: a local store, or one shard of a cluster. Each change has a number, its
 * <em>revision</em>.
 *
 * <p><b>Threads.</b> Any.
 */
public interface WatchedEntries {
    /**
     * Returns the name that identifies this source in cursors. Sources with unrelated revisions have different names.
     */
    String group();

    /** Returns the recent change history. */
    RecentChanges changes();

    /** Completes when there may be new changes since this call. Fails when the source has ended. */
    CompletableFuture<?> next();

    /** Reads all entries of a range as of now. */
    VersionedEntries read(KeyRange range) throws IOException;

    /**
     * Returns the failure that makes a client retry or switch servers, or {@code null} if its watch can continue.
     *
     * @param slots the number of slots that the client expects this source to own
     */
    @Nullable
    Failure refusal(int slots);

    /** Returns whether this source has every change that was committed at least {@code ageNanos} ago. */
    boolean hasAllFrom(long ageNanos);
}
