package kvstore.cluster.requests;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import kvstore.KeyRange;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.peers.StalenessBound;
import kvstore.cluster.state.GroupCursor;
import kvstore.cluster.state.GroupSnapshot;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.RestoreApplier;
import kvstore.net.link.Failures;
import kvstore.net.v1.Event;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.watches.RecentChanges;
import kvstore.net.watches.VersionedEntries;
import kvstore.net.watches.WatchedEntries;
import org.jspecify.annotations.Nullable;

/** A group as a source for watches. Any replica can serve a watch from the log entries that it applies. */
final class WatchedGroup implements WatchedEntries {

    private final GroupMember member;
    private final StalenessBound freshness;

    WatchedGroup(GroupMember member, StalenessBound freshness) {
        this.member = member;
        this.freshness = freshness;
    }

    @Override
    public String group() {
        return member.group();
    }

    @Override
    public RecentChanges changes() {
        try {
            return member.use(GroupStore::changes);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // not expected: the call only reads a field
        }
    }

    @Override
    public CompletableFuture<?> next() {
        return member.reach(member.applied() + 1);
    }

    @Override
    public VersionedEntries read(KeyRange range) throws IOException {
        GroupSnapshot snapshot = member.use(GroupStore::snapshot);
        try {
            return new Entries(snapshot, snapshot.scan(range));
        } catch (IOException | RuntimeException | Error e) {
            try (snapshot) {
                throw e;
            }
        }
    }

    private record Entries(GroupSnapshot snapshot, GroupCursor cursor) implements VersionedEntries {
        @Override
        public long revision() {
            return snapshot.revision();
        }

        @Override
        public @Nullable Event next() throws IOException {
            return cursor.next()
                    ? Event.newBuilder()
                            .setKey(ByteString.copyFrom(cursor.key()))
                            .setValue(UnsafeByteOperations.unsafeWrap(cursor.value()))
                            .setVersion(cursor.version())
                            .build()
                    : null;
        }

        @Override
        public void close() throws IOException {
            try (snapshot;
                    cursor) {
                return;
            }
        }
    }

    @Override
    public @Nullable Failure refusal(int slots) {
        if (member.slotCount() != slots) { // the client would miss the changes of the slots that have moved
            return Failures.of(GroupStore.moved());
        }
        if (member.isRestoring()) {
            return Failures.of(RestoreApplier.unavailable());
        }
        boolean fresh = freshness
                .staleness()
                .filter(age -> age.compareTo(member.timing().unreachableTimeout()) <= 0)
                .isPresent();
        return fresh
                ? null
                : Failures.of(Reason.UNAVAILABLE, "this node has lost contact with a quorum; retry on another node");
    }

    @Override
    public boolean hasAllFrom(long ageNanos) {
        return freshness.staleness().filter(age -> age.toNanos() < ageNanos).isPresent();
    }
}
