package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Map;
import kvstore.etcd.v1.KeySpaceState;
import kvstore.etcd.v1.KeyVersion;
import kvstore.etcd.v1.PendingDeletion;

/**
 * Deletes ranges of any size atomically and in bounded memory. The command only counts the keys and records the range.
 * The following log entries write the tombstones, one step each, and the last one publishes their revision. Until then,
 * reads see the previous revision, the response is withheld, and no other key may change.
 */
final class LargeDeletions {
    private LargeDeletions() {}

    /** Counts the live keys of a range. Not charged, because it takes no memory, and each key is deleted only once. */
    static long count(MvccKeys keys, KeySpan span) throws IOException {
        long[] count = {0};
        Heads.scan(keys.records(), span, Budget.UNLIMITED, (key, head) -> {
            count[0] += MvccKeys.isLive(head) ? 1 : 0;
            return true;
        });
        return count[0];
    }

    /** Does one step, if any remains. */
    static void advance(MvccKeys keys) throws IOException {
        if (!keys.hasPendingRevision()) {
            return;
        }
        PendingDeletion pending = keys.state().getPendingDeletions(0);
        Heads.Step step = Heads.firstStep(keys.records(), new KeySpan(pending.getKey(), pending.getRangeEnd()));
        RevisionWriter writer = new RevisionWriter(keys, pending.getPosition());
        for (Map.Entry<ByteString, KeyVersion> head : step.heads().entrySet()) {
            if (MvccKeys.isLive(head.getValue())) {
                writer.delete(head.getKey(), head.getValue());
            }
        }
        KeySpaceState.Builder next = keys.state().toBuilder();
        if (step.next().isEmpty()) {
            next.removePendingDeletions(0);
        } else {
            next.setPendingDeletions(0, pending.toBuilder().setKey(step.next()).setPosition(writer.position()));
        }
        keys.setState(next.build());
        writer.commit();
    }
}
