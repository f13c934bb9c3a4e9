package kvstore.net.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.Slots;
import kvstore.net.VersionedSnapshot;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.link.MessageSizes;
import kvstore.net.link.Ranges;
import kvstore.net.memory.CursorMemory;
import kvstore.net.v1.Entry;
import kvstore.net.v1.ScanPage;
import kvstore.net.v1.ScanRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server side of a scan. Each message requests one page, and the next message is read once the client has consumed
 * that page. A client that half-closes the call still receives every page that it has requested.
 *
 * <p>The cursor counts against the {@link ReaderBudget}, and an unread page against the {@link StreamMemory}. A page ends
 * early if the memory budget is short, and waits if not even its first entry or the cursor's buffers fit. A suspended scan
 * has no cursor, and opens a new one on the same snapshot for its next page.
 *
 * <p><b>Threads.</b> Messages arrive in the connection's loop. The cursor is used by workers, one at a time.
 */
final class ScanCall implements StreamObserver<ScanRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(ScanCall.class);

    private static final int DEFAULT_PAGE_BYTES = 64 << 10;
    private static final int MAX_PAGE_BYTES = 1 << 20;

    /** The estimated heap usage of a new cursor. Its readahead buffers grow with the bytes that it has read. */
    private static final int CURSOR_BYTES = 32 << 10;

    private static final int MAX_READAHEAD_BYTES = 512 << 10;

    /** The estimated heap usage of a call without a cursor, for each shard. */
    private static final int CALL_BYTES = 4 << 10;

    /** Status OK without a page would look like an empty range. */
    private static final Status NO_REQUEST = Status.INVALID_ARGUMENT.withDescription(
            "a scan needs at least one ScanRequest; an empty one requests the first page of all keys");

    private final SnapshotRequests service;
    private final ServerCallStreamObserver<ScanPage> client;
    private final Executor loop;
    private final Executor workers;
    private final StreamMemory memory;
    private final Consumer<ScanCall> onEnd;

    /** Its lease also holds the memory of an entry that had to wait, until the entry is read again. */
    private final CursorMemory buffers;

    // Confined to the event loop.
    private boolean begun;
    private ScanRequest firstRequest = ScanRequest.getDefaultInstance();
    private boolean pageInFlight;
    private boolean halfClosed;
    private boolean nextIsDue;
    private boolean over;

    // Set once, before workers use it.
    private volatile boolean mayGoOn;

    // Guarded by this.
    private @Nullable Snapshot view;
    private @Nullable Closeable viewReference;
    private @Nullable Cursor cursor;
    private KeyRange range = KeyRange.all();
    private boolean descending;

    /** The last key that a page has taken. */
    private byte @Nullable [] lastKey;

    private ReaderBudget.@Nullable Reader reader;
    private boolean onlyCount;

    /** The size of the entry at the cursor, if no page has had the memory for it yet; otherwise 0. */
    private int deferredBytes;

    private long readBytes;
    private int largestValueBytes;
    private int shards;
    private boolean evicted;
    private boolean closed;

    /** @param onEnd runs once, when the scan has ended in any way */
    ScanCall(
            SnapshotRequests service,
            ServerCallStreamObserver<ScanPage> client,
            Executor loop,
            Executor workers,
            StreamMemory memory,
            Consumer<ScanCall> onEnd) {
        this.service = service;
        this.client = client;
        this.loop = loop;
        this.workers = workers;
        this.memory = memory;
        this.buffers = new CursorMemory(memory.lease(), memory.budget());
        this.onEnd = onEnd;
        buffers.lease().makeUrgent(); // or scans would pile up in the queue, until their snapshots are evicted
        client.disableAutoRequest();
        client.setOnReadyHandler(this::readNext);
        client.setOnCancelHandler(this::end);
    }

    /** Reads the first message. */
    void start() {
        client.request(1);
    }

    @Override
    public void onNext(ScanRequest request) {
        pageInFlight = true;
        if (begun) {
            if (continuesScan(request)) {
                workers.execute(() -> sendPage(request.getPageBytes(), 0));
            } else {
                send(
                        failed(
                                new IllegalArgumentException(
                                        "only the first message of a scan sets its range, direction, snapshot and only_count; start a new scan")));
            }
            return;
        }
        begun = true;
        firstRequest = request;
        mayGoOn = service.mayGoOn(request.getSnapshot()); // must be read before the snapshot is opened
        Callbacks.whenDone(
                service.view(request), (opened, failure) -> workers.execute(() -> first(request, opened, failure)));
    }

    /** Returns whether a later message omits or repeats each field that only the first one can set. */
    private boolean continuesScan(ScanRequest next) {
        return (!next.hasRange() || next.getRange().equals(firstRequest.getRange()))
                && (!next.getDescending() || firstRequest.getDescending())
                && (!next.getOnlyCount() || firstRequest.getOnlyCount())
                && (next.getSnapshot() == 0 || next.getSnapshot() == firstRequest.getSnapshot());
    }

    @Override
    public void onCompleted() {
        halfClosed = true;
        if (over || pageInFlight) {
            return; // send() completes the call after the page
        }
        if (begun) {
            client.onCompleted();
        } else {
            client.onError(NO_REQUEST.asRuntimeException());
        }
        end();
    }

    @Override
    public void onError(Throwable failure) {
        end(); // the client closed its cursor, or is gone
    }

    /** Ends the scan, because the server is being stopped. */
    void stop() {
        loop.execute(() -> {
            if (!over) {
                client.onError(ExchangeCall.STOPPED.asRuntimeException());
                end();
            }
        });
    }

    private void first(ScanRequest request, @Nullable Snapshot opened, @Nullable Throwable failure) {
        if (opened == null) {
            send(failed(failure == null ? new IllegalStateException("there is no view") : failure));
            return;
        }
        try {
            open(request, opened);
        } catch (IOException | RuntimeException | Error e) {
            send(failed(e));
            return;
        }
        sendPage(request.getPageBytes(), 0);
    }

    private synchronized void open(ScanRequest request, Snapshot opened) throws IOException {
        viewReference =
                request.getSnapshot() == 0 ? opened : service.snapshots().retain(request.getSnapshot());
        if (closed) {
            closeView();
            return;
        }
        view = opened;
        onlyCount = request.getOnlyCount();
        range = Ranges.of(request.getRange());
        descending = request.getDescending();
        cursor = openRest(opened);
        shards = Slots.ofRange(range).isPresent()
                ? 1
                : Math.max(1, VersionedSnapshot.readPointsOf(opened).size());
        reader = service.snapshots().openReader((long) shards * CALL_BYTES, this::evict);
        reader.suspendWith(this::suspend);
    }

    private synchronized Cursor openRest(Snapshot snapshot) throws IOException {
        if (descending) {
            return snapshot.scanReverse(lastKey == null ? range : KeyRange.of(range.from(), lastKey));
        }
        return snapshot.scan(
                lastKey == null ? range : KeyRange.of(Arrays.copyOf(lastKey, lastKey.length + 1), range.to()));
    }

    private synchronized void suspend() {
        if (cursor == null || reader == null || viewReference == null) {
            return;
        }
        close(cursor, null);
        cursor = null;
        buffers.cursorClosed();
        deferredBytes = 0;
        readBytes = 0;
        reader.resize(0);
    }

    /** A scan across shards has a cursor for each, which holds at least one entry, and reads ahead of its share. */
    private synchronized long bufferBytes() {
        long aheadBytes = readBytes / Math.max(1, shards / 4);
        long estimate =
                shards * (CURSOR_BYTES + Math.max(largestValueBytes, Math.min(aheadBytes, MAX_READAHEAD_BYTES)));
        return Math.max(estimate, buffers.retainedBytes());
    }

    private synchronized void evict() {
        evicted = true;
        closeView();
    }

    /** @param prepaidBytes the size for which the first entry has waited, at least 1 after any wait */
    private synchronized void sendPage(int askedBytes, int prepaidBytes) {
        if (evicted) {
            send(failed(service.snapshots().budget().evicted()));
            return;
        }
        long fullBytes =
                askedBytes == 0 ? DEFAULT_PAGE_BYTES : Math.min(Integer.toUnsignedLong(askedBytes), MAX_PAGE_BYTES);
        memory.addReply(prepaidBytes);
        buffers.lease().hold(prepaidBytes == 0 ? 0 : Math.min(memory.budget().limit(), buffers.retryBytes()));
        ScanPage.Builder page = ScanPage.newBuilder().setMayGoOn(mayGoOn);
        boolean lacksBuffers = false;
        try {
            page.setEnd(buffers.read(true, () -> fill(page, fullBytes, prepaidBytes)));
        } catch (CursorMemory.Shortage _) {
            lacksBuffers = true;
        } catch (IOException | RuntimeException | Error e) {
            page.clear().setFailure(Failures.ofRead(e));
        }
        if (reader != null) {
            reader.touch();
            reader.resize(bufferBytes());
        }
        int entryBytes = lacksBuffers ? Math.max(1, prepaidBytes) : deferredBytes;
        if (lacksBuffers || service.snapshots().budget().isExceeded()) {
            suspend();
            service.snapshots().budget().check();
        }
        if (entryBytes > 0 && page.getEntriesCount() + page.getCount() == 0 && !page.hasFailure() && !closed) {
            memory.addReply(-prepaidBytes);
            buffers.lease()
                    .await(
                            entryBytes + buffers.retryBytes(),
                            () -> workers.execute(() -> sendPage(askedBytes, entryBytes)));
        } else {
            buffers.lease().hold(0);
            send(page.build());
        }
    }

    /** Adds entries to a page, and returns whether the range has ended. */
    private synchronized boolean fill(ScanPage.Builder page, long fullBytes, int prepaidBytes) throws IOException {
        if (view == null) {
            return true;
        }
        cursor = cursor == null ? openRest(view) : cursor;
        for (int bytes = 0; bytes < fullBytes; ) {
            if (deferredBytes == 0 && !cursor.next()) {
                return true;
            }
            byte[] keyBytes = cursor.key();
            ByteString key = UnsafeByteOperations.unsafeWrap(keyBytes);
            ByteString value = UnsafeByteOperations.unsafeWrap(cursor.value());
            int entryBytes = key.size() + value.size() + MessageSizes.CHANGE_OVERHEAD_BYTES;
            largestValueBytes = Math.max(largestValueBytes, value.size());
            if (bytes == 0 && prepaidBytes > 0) {
                memory.addReply(entryBytes - prepaidBytes); // the wait for the buffers includes the copy of a value
            } else if (!onlyCount && !memory.tryAddReply(entryBytes)) {
                deferredBytes = entryBytes;
                break;
            }
            deferredBytes = 0;
            if (onlyCount) {
                page.setCount(page.getCount() + 1);
            } else {
                Entry.Builder entry = Entry.newBuilder().setKey(key).setValue(value);
                cursor.timeToLive().ifPresent(left -> entry.setTtlMillis(left.toMillis()));
                cursor.expiry().ifPresent(expiry -> entry.setDeadlineMillis(expiry.toEpochMilli()));
                page.addEntries(entry);
            }
            lastKey = keyBytes;
            bytes += entryBytes;
            readBytes += entryBytes;
        }
        return false;
    }

    private static ScanPage failed(Throwable failure) {
        return ScanPage.newBuilder().setFailure(Failures.ofRead(failure)).build();
    }

    private void send(ScanPage page) {
        loop.execute(() -> {
            if (over) {
                return;
            }
            memory.blocked(true);
            client.onNext(page);
            pageInFlight = false;
            if (page.getEnd() || page.hasFailure() || halfClosed) {
                client.onCompleted();
                end();
            } else {
                nextIsDue = true;
                readNext();
            }
        });
    }

    private void readNext() {
        if (nextIsDue && client.isReady()) {
            nextIsDue = false;
            memory.blocked(false);
            memory.addReply(-memory.replyBytes());
            client.request(1);
        }
    }

    /** Ends the scan. A worker closes the cursor, because it may be in use and closing it may block on disk I/O. */
    private void end() {
        if (over) {
            return;
        }
        over = true;
        buffers.close();
        onEnd.accept(this);
        try {
            workers.execute(this::closeView);
        } catch (RejectedExecutionException e) {
            closeView(); // the server is being closed
        }
    }

    private synchronized void closeView() {
        closed = true;
        if (reader != null) {
            reader.close();
        }
        close(cursor, viewReference);
        cursor = null;
        view = null;
        viewReference = null;
    }

    private static void close(@Nullable Cursor openCursor, @Nullable Closeable openView) {
        try (openView;
                openCursor) {
            return;
        } catch (IOException | RuntimeException e) {
            LOG.warn("a scan was not closed properly; the store may keep old files until it is opened again", e);
        }
    }
}
