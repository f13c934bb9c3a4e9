package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import kvstore.etcd.v1.KeyVersion;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeRequest.SortOrder;
import kvstore.etcd.v3.RangeRequest.SortTarget;
import kvstore.etcd.v3.RangeResponse;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates one {@code Range} request. It scans the heads, keeps at most {@code limit} candidates, and reads the values
 * of only those.
 */
public final class RangeQuery {
    /** A cached count that is more pages away than this probably belongs to another list. */
    private static final int MAX_SKIPPED_PAGES = 32;

    private final MvccKeys keys;
    private final RangeRequest request;
    private final KeySpan span;
    private final boolean isInKeyOrder;

    /** The candidates if they arrive in the requested order. */
    private final List<Candidate> page = new ArrayList<>();

    /** The candidates otherwise, with the last in the requested order on top. */
    private final PriorityQueue<Candidate> best;

    private long limit;
    private long maxPageBytes = Long.MAX_VALUE;
    private long pageBytes;
    private long count;
    private boolean more;

    /** @param value empty unless the result is sorted by value */
    private record Candidate(ByteString key, KeyVersion version, ByteString value) {
        long bytes() {
            return (long) Budget.OBJECT_BYTES + key.size() + value.size();
        }
    }

    private RangeQuery(MvccKeys keys, RangeRequest request) {
        this.keys = keys;
        this.request = request;
        this.span = new KeySpan(request.getKey(), request.getRangeEnd());
        this.limit = request.getLimit() > 0 ? request.getLimit() : Long.MAX_VALUE;
        this.isInKeyOrder = request.getSortTarget() == SortTarget.KEY && request.getSortOrder() != SortOrder.DESCEND;
        this.best = new PriorityQueue<>(1, isInKeyOrder ? null : order(request).reversed());
    }

    /**
     * Evaluates a request outside a transaction. If a page in key order could never fit into the budget, it is shortened,
     * because its client can continue after the last key.
     */
    public static RangeResponse run(MvccKeys keys, RangeRequest request, CountCache counts) throws IOException {
        keys.checkReadable(request.getRevision());
        long revision = request.getRevision() > 0 ? request.getRevision() : keys.revision();
        RangeQuery query = new RangeQuery(keys, request);
        boolean isRange = !query.span.isSingleKey() && !query.span.isEmpty();
        if (request.getCountOnly() && isRange && keys.hasOneHeadPerKeyAt(revision)) {
            return RangeResponse.newBuilder()
                    .setHeader(MvccKeys.header(revision))
                    .setCount(Heads.count(keys.records(), query.span))
                    .build();
        }
        boolean isPage = query.isInKeyOrder && request.getLimit() > 0;
        if (isPage) {
            query.maxPageBytes = keys.records().budget().capacity();
        }
        boolean isCacheable = isPage && !query.hasFilter();
        Long known = isCacheable ? query.countFrom(counts, revision) : null;
        RangeResponse response = query.run(revision, known, keys.revision());
        if (isCacheable && response.getMore()) {
            ByteString last = response.getKvs(response.getKvsCount() - 1).getKey();
            counts.put(query.span.after(last), revision, response.getCount() - response.getKvsCount());
        }
        return response;
    }

    /** Evaluates a request in a transaction, whose own changes it sees unless it names a revision. */
    static RangeResponse run(MvccKeys keys, RangeRequest request, long currentRevision) throws IOException {
        long revision = request.getRevision() > 0 ? request.getRevision() : MvccKeys.LATEST;
        return new RangeQuery(keys, request).run(revision, null, currentRevision);
    }

    /** Derives the count from an earlier page. Other nodes may have served the pages since, so their keys are counted. */
    private @Nullable Long countFrom(CountCache counts, long revision) throws IOException {
        CountCache.Count earlier = counts.enclosing(span, revision);
        if (earlier == null) {
            return null;
        }
        long maxSkipped = MAX_SKIPPED_PAGES * Math.min(limit, Integer.MAX_VALUE);
        long[] skipped = {0};
        keys.forEach(new KeySpan(earlier.start(), span.key()), revision, (key, version) -> ++skipped[0] <= maxSkipped);
        return skipped[0] <= maxSkipped ? earlier.keys() - skipped[0] : null;
    }

    private RangeResponse run(long revision, @Nullable Long knownCount, long currentRevision) throws IOException {
        keys.forEach(span, revision, (key, version) -> {
            count++;
            if (!request.getCountOnly() && passesFilters(version)) {
                offer(key, version);
            }
            return knownCount == null || !more;
        });
        if (!isInKeyOrder) {
            page.addAll(best);
            page.sort(order(request));
        }
        RangeResponse.Builder response = RangeResponse.newBuilder()
                .setHeader(MvccKeys.header(currentRevision))
                .setCount(knownCount == null ? count : knownCount)
                .setMore(more);
        keys.records()
                .budget()
                .expect(page.stream().mapToLong(this::unreadBytes).sum());
        for (Candidate candidate : page) {
            keys.records().budget().hold(-candidate.bytes());
            response.addKvs(keys.keyValue(candidate.key, candidate.version, valueOf(candidate)));
        }
        return response.build();
    }

    private long unreadBytes(Candidate candidate) {
        return request.getKeysOnly() ? 0 : candidate.version.getValueBytes() - candidate.value.size();
    }

    private ByteString valueOf(Candidate candidate) throws IOException {
        if (request.getKeysOnly()) {
            return ByteString.EMPTY;
        }
        return request.getSortTarget() == SortTarget.VALUE ? candidate.value : keys.value(candidate.version);
    }

    private void offer(ByteString key, KeyVersion version) throws IOException {
        if (page.size() == limit) {
            more = true;
            return;
        }
        boolean needsValue = request.getSortTarget() == SortTarget.VALUE;
        Candidate candidate = new Candidate(key, version, needsValue ? keys.value(version) : ByteString.EMPTY);
        long bytes = candidate.bytes() + unreadBytes(candidate);
        if (pageBytes + bytes > maxPageBytes && !page.isEmpty()) {
            shortenPage();
            return;
        }
        pageBytes += bytes;
        keys.records().budget().hold(candidate.bytes());
        (isInKeyOrder ? page : best).add(candidate);
        if (best.size() > limit) {
            more = true;
            keys.records().budget().hold(-best.remove().bytes());
        }
    }

    /** Keeps a quarter of the maximum size, so that several such lists can proceed at once. */
    private void shortenPage() {
        while (page.size() > 1 && pageBytes > maxPageBytes / 4) {
            Candidate last = page.removeLast();
            pageBytes -= last.bytes() + unreadBytes(last);
            keys.records().budget().hold(-last.bytes());
        }
        limit = page.size();
        more = true;
    }

    private boolean hasFilter() {
        return request.getMinModRevision() != 0
                || request.getMaxModRevision() != 0
                || request.getMinCreateRevision() != 0
                || request.getMaxCreateRevision() != 0;
    }

    private boolean passesFilters(KeyVersion version) {
        return isWithin(version.getModRevision(), request.getMinModRevision(), request.getMaxModRevision())
                && isWithin(
                        version.getCreateRevision(), request.getMinCreateRevision(), request.getMaxCreateRevision());
    }

    private static boolean isWithin(long revision, long min, long max) {
        return revision >= min && (max == 0 || revision <= max);
    }

    /** Breaks ties by key, so that every node returns the same result. */
    private static Comparator<Candidate> order(RangeRequest request) {
        Comparator<Candidate> byKey = Comparator.comparing(Candidate::key, KeySpan.KEY_ORDER);
        Comparator<Candidate> ascending = switch (request.getSortTarget()) {
            case VERSION -> Comparator.comparingLong(candidate -> candidate.version.getVersion());
            case CREATE -> Comparator.comparingLong(candidate -> candidate.version.getCreateRevision());
            case MOD -> Comparator.comparingLong(candidate -> candidate.version.getModRevision());
            case VALUE -> Comparator.comparing(Candidate::value, KeySpan.KEY_ORDER);
            case KEY, UNRECOGNIZED -> byKey;
        };
        return (request.getSortOrder() == SortOrder.DESCEND ? ascending.reversed() : ascending).thenComparing(byKey);
    }
}
