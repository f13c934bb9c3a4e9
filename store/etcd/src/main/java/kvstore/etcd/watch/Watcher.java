package kvstore.etcd.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import kvstore.etcd.mvcc.EtcdLimits;
import kvstore.etcd.mvcc.History;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.mvcc.Locations;
import kvstore.etcd.v3.Event;
import kvstore.etcd.v3.ResponseHeader;
import kvstore.etcd.v3.WatchCreateRequest;
import kvstore.etcd.v3.WatchResponse;
import org.jspecify.annotations.Nullable;

/** One watch of a stream: its options, and how its events become responses. */
final class Watcher {
    final long id;
    final KeySpan span;
    final boolean withPrevious;
    final boolean wantsProgress;
    final boolean allowsFragments;

    /** The replica's revision when the watch was created. */
    final long createdAt;

    private final boolean withPuts;
    private final boolean withDeletions;

    /** Whether the start revision has yet to be compared with the compaction revision. */
    boolean needsStartCheck;

    /** Whether no event was sent since the last periodic progress notification. */
    boolean isIdle = true;

    /** The pending request for {@link #locations}. */
    SharedScan.@Nullable Request scanRequest;

    /** Where the next events are stored, if that is known. */
    @Nullable
    Supplier<Locations> locations;

    /** As {@link History.Page#resumeIndex}, of the last page that was sent. */
    int resumeIndex;

    /** Whether the last response was a fragment. Another must follow, even if its events are all filtered out. */
    private boolean isFragmentOpen;

    Watcher(long id, KeySpan span, WatchCreateRequest request, long createdAt) {
        this.createdAt = createdAt;
        this.id = id;
        this.span = span;
        this.withPrevious = request.getPrevKv();
        this.wantsProgress = request.getProgressNotify();
        this.withPuts = !request.getFiltersList().contains(WatchCreateRequest.FilterType.NOPUT);
        this.withDeletions = !request.getFiltersList().contains(WatchCreateRequest.FilterType.NODELETE);
        this.allowsFragments = request.getFragment();
    }

    /** Returns a response of this watch that has no events yet. */
    WatchResponse.Builder response(ResponseHeader header) {
        return WatchResponse.newBuilder().setHeader(header).setWatchId(id);
    }

    /** Returns the responses for a page: none if all its events are filtered out, and several only as fragments. */
    List<WatchResponse> responses(History.Page page, ResponseHeader header) {
        List<WatchResponse> responses = new ArrayList<>(1);
        WatchResponse.Builder response = response(header);
        long bytes = 0;
        for (Event event : page.events()) {
            if (event.getType() == Event.EventType.PUT ? withPuts : withDeletions) {
                Event sent = event.hasPrevKv() && !withPrevious
                        ? event.toBuilder().clearPrevKv().build()
                        : event;
                if (allowsFragments && bytes > 0 && bytes + sent.getSerializedSize() > EtcdLimits.MAX_REQUEST_BYTES) {
                    responses.add(response.setFragment(true).build());
                    response = response(header);
                    bytes = 0;
                }
                response.addEvents(sent);
                bytes += sent.getSerializedSize();
            }
        }
        if (response.getEventsCount() > 0 || (isFragmentOpen && !page.isSplit())) {
            isFragmentOpen = page.isSplit();
            responses.add(response.setFragment(isFragmentOpen).build());
        }
        return responses;
    }
}
