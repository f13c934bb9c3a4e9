package kvstore.etcd.testing;

import static kvstore.etcd.testing.Requests.compare;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.txn;
import static kvstore.etcd.testing.Requests.watch;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.v3.CompactionRequest;
import kvstore.etcd.v3.Compare;
import kvstore.etcd.v3.DeleteRangeRequest;
import kvstore.etcd.v3.LeaseLeasesRequest;
import kvstore.etcd.v3.LeaseTimeToLiveRequest;
import kvstore.etcd.v3.PutRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeRequest.SortOrder;
import kvstore.etcd.v3.RangeRequest.SortTarget;
import kvstore.etcd.v3.RequestOp;
import kvstore.etcd.v3.TxnRequest;
import kvstore.etcd.v3.WatchCreateRequest;

/**
 * Generates valid and invalid requests for a few keys, so that they collide often. It avoids the known bugs of etcd
 * 3.4.23, which this store does not imitate:
 *
 * <ul>
 *   <li>With a sort target but no sort order, it applies the limit before it sorts.
 *   <li>It loses the deletions and previous values of a watch that starts exactly at the compaction revision.
 *   <li>It panics if a transaction deletes a key and then puts it with {@code ignore_value} or {@code ignore_lease}.
 *   <li>Its validation lets a transaction change one key twice, through an unbounded or a nested deletion.
 * </ul>
 */
public final class RandomRequests {
    private static final List<ByteString> KEYS = Stream.of(
                    "\0", "a", "a\0", "a/1", "a/2", "a/3", "b", "b/1", "c", "d", "e", "f", "\u00ff", "\u00ff\u00ff")
            .map(key -> ByteString.copyFrom(key, StandardCharsets.ISO_8859_1))
            .toList();

    private static final int LEASES = 4;
    private static final long LONG_TTL = 100_000;

    private final Random random;
    private final List<ByteString> keys;
    private long revision = 1;
    private long compactRevision;

    public RandomRequests(long seed) {
        this(seed, KEYS);
    }

    public RandomRequests(long seed, List<ByteString> keys) {
        this.random = new Random(seed);
        this.keys = keys;
    }

    /** Follows the store's revision. Call with the revision of every response. */
    public void observe(long current) {
        revision = Math.max(revision, current);
    }

    public long revision() {
        return revision;
    }

    /** Returns any request but a successful compaction. */
    public Message next() {
        int kind = random.nextInt(100);
        if (kind < 30) {
            return range().build();
        }
        if (kind < 52) {
            return put().build();
        }
        if (kind < 58) {
            return deleteRange(true).build();
        }
        if (kind < 88) {
            return txn(0, new ArrayList<>()).build();
        }
        return kind < 99
                ? lease()
                : Requests.compact(oneIn(2) ? revision + 1 : compactRevision - 1)
                        .build();
    }

    /** Returns a compaction at a recent revision. */
    public CompactionRequest compaction() {
        compactRevision = Math.max(compactRevision, revision - random.nextInt(40));
        return Requests.compact(compactRevision).build();
    }

    /** Returns a watch that starts in the past, now, in the future, or before the compaction revision. */
    public WatchCreateRequest watch() {
        KeySpan span = span(true);
        long start = oneIn(3) ? 0 : Math.max(1, revision + 20 - random.nextInt(90));
        WatchCreateRequest.Builder watch = WatchCreateRequest.newBuilder()
                .setKey(span.key())
                .setRangeEnd(span.end())
                .setStartRevision(start > 0 && start == compactRevision ? start + 1 : start)
                .setPrevKv(oneIn(2));
        return (oneIn(4) ? watch.addFiltersValue(random.nextInt(2)) : watch).build();
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    private ByteString key() {
        return oneIn(200) ? ByteString.EMPTY : keys.get(random.nextInt(keys.size()));
    }

    private ByteString value() {
        return Requests.bytes("xyz".substring(random.nextInt(4)));
    }

    private KeySpan span(boolean mayBeUnbounded) {
        ByteString key = key();
        ByteString end = oneIn(2) ? ByteString.EMPTY : key();
        if (oneIn(8) || end.equals(KeySpan.ALL.end())) {
            return mayBeUnbounded ? new KeySpan(key, KeySpan.ALL.end()) : KeySpan.only(key);
        }
        boolean isInverted = !end.isEmpty() && KeySpan.KEY_ORDER.compare(key, end) > 0;
        return isInverted && !key.isEmpty() && !oneIn(10) ? new KeySpan(end, key) : new KeySpan(key, end);
    }

    private long nearRevision() {
        return Math.max(0, revision + 1 - random.nextInt(oneIn(2) ? 8 : 60));
    }

    private long sometimesNearRevision(int cases) {
        return oneIn(cases) ? nearRevision() : 0;
    }

    private RangeRequest.Builder range() {
        KeySpan span = span(true);
        RangeRequest.Builder range = RangeRequest.newBuilder()
                .setKey(span.key())
                .setRangeEnd(span.end())
                .setRevision(sometimesNearRevision(3))
                .setLimit(oneIn(2) ? random.nextInt(5) : 0)
                .setKeysOnly(oneIn(6))
                .setCountOnly(oneIn(10))
                .setSerializable(oneIn(5))
                .setMinModRevision(sometimesNearRevision(12))
                .setMaxModRevision(sometimesNearRevision(12))
                .setMinCreateRevision(sometimesNearRevision(12))
                .setMaxCreateRevision(sometimesNearRevision(12));
        if (oneIn(3)) {
            range.setSortTargetValue(random.nextInt(5)).setSortOrderValue(random.nextInt(3));
        }
        if (range.getSortOrder() == SortOrder.NONE && range.getSortTarget() != SortTarget.KEY) {
            range.clearLimit();
        }
        return range.setKeysOnly(range.getKeysOnly() && range.getSortTarget() != SortTarget.VALUE);
    }

    private PutRequest.Builder put() {
        PutRequest.Builder put = PutRequest.newBuilder()
                .setKey(key())
                .setPrevKv(oneIn(3))
                .setIgnoreValue(oneIn(10))
                .setIgnoreLease(oneIn(10));
        return put.setValue(put.getIgnoreValue() && !oneIn(10) ? ByteString.EMPTY : value())
                .setLease(oneIn(put.getIgnoreLease() ? 20 : 4) ? leaseId() : 0);
    }

    private DeleteRangeRequest.Builder deleteRange(boolean mayBeUnbounded) {
        KeySpan span = oneIn(2) ? KeySpan.only(key()) : span(mayBeUnbounded);
        return DeleteRangeRequest.newBuilder()
                .setKey(span.key())
                .setRangeEnd(span.end())
                .setPrevKv(oneIn(2));
    }

    /** @param nestedPuts the keys that nested transactions put, which a later nested deletion must spare */
    private TxnRequest.Builder txn(int depth, List<ByteString> nestedPuts) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = random.nextInt(3); i > 0; i--) {
            txn.addCompare(comparison());
        }
        for (int i = random.nextInt(4); i > 0; i--) {
            txn.addSuccess(operation(depth, nestedPuts));
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            txn.addFailure(operation(depth, nestedPuts));
        }
        return txn;
    }

    private RequestOp operation(int depth, List<ByteString> nestedPuts) {
        int kind = random.nextInt(depth < 2 ? 10 : 9);
        if (kind < 4) {
            PutRequest.Builder put = put();
            nestedPuts.add(put.getKey());
            return Requests.op(put);
        }
        if (kind < 6) {
            DeleteRangeRequest.Builder delete = deleteRange(false);
            KeySpan span = new KeySpan(delete.getKey(), delete.getRangeEnd());
            if (depth == 0 || nestedPuts.stream().noneMatch(span::contains)) {
                return Requests.op(delete);
            }
        }
        return Requests.op(kind < 9 ? range() : txn(depth + 1, nestedPuts));
    }

    private Compare.Builder comparison() {
        KeySpan span = oneIn(4) ? span(true) : KeySpan.only(key());
        Compare.Builder compare = Compare.newBuilder()
                .setKey(span.key())
                .setRangeEnd(span.end())
                .setResultValue(random.nextInt(4))
                .setTargetValue(random.nextInt(5));
        return switch (oneIn(30) ? Compare.CompareTarget.forNumber(random.nextInt(5)) : compare.getTarget()) {
            case VERSION -> compare.setVersion(random.nextInt(3));
            case CREATE -> compare.setCreateRevision(sometimesNearRevision(2));
            case MOD -> compare.setModRevision(sometimesNearRevision(2));
            case LEASE -> compare.setLease(random.nextInt(LEASES));
            default -> compare.setValue(value());
        };
    }

    private long leaseId() {
        long id = 1L + random.nextInt(LEASES);
        return id == LEASES ? -id : id;
    }

    private Message lease() {
        return switch (random.nextInt(9)) {
            case 0, 1, 2, 3 ->
                Requests.grant(leaseId(), oneIn(20) ? Long.MAX_VALUE : LONG_TTL).build();
            case 4 -> Requests.revoke(leaseId()).build();
            case 5 -> Requests.keepAlive(leaseId()).build();
            case 6 -> LeaseLeasesRequest.getDefaultInstance();
            default ->
                LeaseTimeToLiveRequest.newBuilder()
                        .setID(leaseId())
                        .setKeys(!oneIn(4))
                        .build();
        };
    }
}
