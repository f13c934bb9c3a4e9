package kvstore.net.client;

import java.io.IOException;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import kvstore.Cursor;
import kvstore.base.LeakDetector;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.v1.Entry;
import kvstore.net.v1.ScanPage;
import kvstore.net.v1.ScanRequest;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over a scan on a server. From the second page on, it prefetches the next page, so at most two pages are in
 * memory. The scan is cancelled if the cursor becomes unreachable.
 */
public final class RemoteCursor implements Cursor {
    /** Many scans stop after a few keys, so the first page is small; the size doubles with each page. */
    private static final int FIRST_PAGE_BYTES = 16 << 10;

    private static final int LARGEST_PAGE_BYTES = 1 << 20;

    /** A node holds the pages of all shards for each scan of its clients. */
    private static final int LARGEST_SHARD_PAGE_BYTES = 128 << 10;

    private final ReadConnection connection;
    private final PageStream pages;
    private final CallTimeout timeout;
    private final boolean mayGoOn;
    private final Cleaner.Cleanable watch;
    private @Nullable RemoteSnapshot snapshot;
    private int pageBytes = FIRST_PAGE_BYTES;
    private int largestPageBytes = LARGEST_PAGE_BYTES;
    private @Nullable CompletableFuture<ScanPage> ahead;
    private List<Entry> entries;
    private boolean lastPage;
    private int position = -1;
    private boolean closed;

    private RemoteCursor(ReadConnection connection, PageStream pages, ScanPage first, CallTimeout timeout) {
        this.connection = connection;
        this.pages = pages;
        this.timeout = timeout;
        this.entries = first.getEntriesList();
        this.lastPage = first.getEnd();
        this.mayGoOn = first.getMayGoOn();
        this.watch = lastPage ? () -> {} : LeakDetector.REMOTE.watch(this, () -> pages.cancel() ? 1 : 0);
    }

    /**
     * Starts a snapshot scan without blocking, so that scans of several servers can start in parallel.
     *
     * @param isShard whether the cursor is merged with those of other shards
     * @param firstPage decorates the future of the first page
     */
    static RemoteCursor begin(
            RemoteSnapshot snapshot,
            ReadConnection connection,
            ScanRequest request,
            boolean isShard,
            CallTimeout timeout,
            UnaryOperator<CompletableFuture<ScanPage>> firstPage) {
        RemoteCursor cursor = new RemoteCursor(connection, connection.pages(), ScanPage.getDefaultInstance(), timeout);
        cursor.snapshot = snapshot;
        cursor.largestPageBytes = isShard ? LARGEST_SHARD_PAGE_BYTES : LARGEST_PAGE_BYTES;
        cursor.ahead = firstPage.apply(cursor.pages.next(
                request.toBuilder().setPageBytes(FIRST_PAGE_BYTES).build()));
        return cursor;
    }

    /** Starts a scan without a snapshot. Completes when the first page arrives; writes after that are not visible. */
    public static CompletableFuture<RemoteCursor> open(
            ReadConnection connection, ScanRequest request, CallTimeout timeout) {
        PageStream pages = connection.pages();
        CompletableFuture<ScanPage> begun =
                pages.next(request.toBuilder().setPageBytes(FIRST_PAGE_BYTES).build());
        CompletableFuture<RemoteCursor> cursor = new CompletableFuture<>();
        Callbacks.whenDone(connection.fromAnyServer(begun), (page, failure) -> {
            if (failure != null || page.hasFailure()) {
                pages.cancel();
            }
            if (failure != null) {
                cursor.completeExceptionally(failure);
            } else if (page.hasFailure()) {
                cursor.completeExceptionally(Failures.exception(page.getFailure()));
            } else {
                cursor.complete(new RemoteCursor(connection, pages, page, timeout));
            }
        });
        return cursor;
    }

    /** Whether the scan may resume on another server. */
    boolean mayGoOn() {
        return mayGoOn;
    }

    /** The last key of the page, after {@link #next} has failed; {@code null} if the page has none. */
    byte @Nullable [] lastKey() {
        return entries.isEmpty() ? null : entries.getLast().getKey().toByteArray();
    }

    @Override
    public boolean next() throws IOException {
        checkOpen();
        position = Math.min(position + 1, entries.size());
        while (position == entries.size() && !lastPage) {
            turnPage();
        }
        return position < entries.size();
    }

    @Override
    public byte[] key() {
        return current().getKey().toByteArray();
    }

    @Override
    public byte[] value() {
        return current().getValue().toByteArray();
    }

    @Override
    public Optional<Duration> timeToLive() {
        long millis = current().getTtlMillis();
        return millis == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(millis));
    }

    @Override
    public Optional<Instant> expiry() {
        return ReplyDecoder.expiry(current().getTtlMillis(), current().getDeadlineMillis());
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            try {
                pages.cancel();
                watch.clean();
            } finally {
                Reference.reachabilityFence(this);
            }
        }
    }

    /** Reads all pages of a scan that has only {@linkplain #begin begun}, and returns the number of its entries. */
    long count() throws IOException {
        long count = 0;
        while (!lastPage) {
            ScanPage page = turnPage();
            count += page.getCount() + page.getEntriesCount();
        }
        return count;
    }

    private ScanPage turnPage() throws IOException {
        try {
            return awaitPage();
        } finally {
            Reference.reachabilityFence(snapshot); // even in the last call of a cursor that is never closed
            Reference.reachabilityFence(this);
        }
    }

    private ScanPage awaitPage() throws IOException {
        if (ahead == null) {
            ahead = ask(); // kept if the wait fails: a second request would skip this page
        }
        ScanPage page = ReplyDecoder.await(timeout.limit(ahead));
        if (page.hasFailure()) {
            throw ReplyDecoder.thrown(Failures.exception(page.getFailure()));
        }
        entries = page.getEntriesList();
        lastPage = page.getEnd();
        position = 0;
        boolean isFirst = pageBytes == FIRST_PAGE_BYTES;
        ahead = lastPage || isFirst ? null : ask();
        return page;
    }

    private CompletableFuture<ScanPage> ask() {
        pageBytes = Math.min(pageBytes * 2, largestPageBytes);
        return pages.next(ScanRequest.newBuilder().setPageBytes(pageBytes).build());
    }

    private Entry current() {
        checkOpen();
        if (position < 0 || position == entries.size()) {
            throw new IllegalStateException(
                    "the cursor is not on an entry: call next() first, and stop when it returns false");
        }
        return entries.get(position);
    }

    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the cursor is closed");
        }
        connection.checkNotClosedHere();
    }
}
