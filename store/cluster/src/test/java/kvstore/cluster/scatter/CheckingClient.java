package kvstore.cluster.scatter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import kvstore.net.WatchReceiver;
import kvstore.net.v1.Event;
import kvstore.net.v1.Failure;
import kvstore.net.v1.GroupRevision;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import org.jspecify.annotations.Nullable;

/**
 * Watches all keys of several shards, checks each message against their contents, and resumes from its cursor after a
 * failure.
 *
 * <p><b>Threads.</b> One thread reads; any thread may send.
 */
final class CheckingClient {
    private final List<DrivenGroup> groups;
    private WatchRequest request;
    private Connection connection;

    /**
     * The revision up to which each shard's changes were received; empty before the first message and during a reset.
     */
    private Map<String, Long> revisions = new HashMap<>();

    private boolean resetting;
    private final List<Event> entries = new ArrayList<>();

    CheckingClient(List<DrivenGroup> groups, WatchRequest request) {
        this.groups = groups;
        this.request = request;
        this.connection = new Connection();
    }

    /** Reads a message. Returns {@code false} if there is none. */
    boolean read() {
        WatchReply reply = connection.take();
        if (reply == null) {
            return false;
        }
        if (reply.hasFailure()) {
            connection = new Connection();
            return true;
        }
        if (reply.getReset()) {
            resetting = true;
            revisions.clear();
            entries.clear();
            request = WatchRequest.getDefaultInstance();
        }
        if (resetting) {
            checkEntries(reply);
        } else {
            checkChanges(reply);
        }
        if (reply.hasCursor()) {
            request = WatchRequest.newBuilder().setAfter(reply.getCursor()).build();
            revisions = revisions(reply);
        }
        return true;
    }

    private void checkEntries(WatchReply reply) {
        assertThat(reply.hasCursor()).as("a cursor in %s", reply).isEqualTo(reply.getReady());
        entries.addAll(reply.getEventsList());
        if (reply.getReady()) {
            resetting = false;
            Map<String, Long> complete = revisions(reply);
            assertThat(entries)
                    .containsExactlyInAnyOrderElementsOf(groups.stream()
                            .flatMap(group -> group.entriesAt(revisionOf(group, complete)).stream())
                            .toList());
        }
    }

    private void checkChanges(WatchReply reply) {
        assertThat(reply.getReady()).as("ready without a reset").isFalse();
        Map<String, Long> now = revisions(reply);
        List<Event> expected = new ArrayList<>();
        if (!revisions.isEmpty()) {
            groups.forEach(
                    group -> expected.addAll(group.changes(revisionOf(group, revisions), revisionOf(group, now))));
        }
        assertThat(reply.getEventsList()).isEqualTo(expected);
    }

    private Map<String, Long> revisions(WatchReply reply) {
        Map<String, Long> found = new HashMap<>();
        for (GroupRevision position : reply.getCursor().getRevisionsList()) {
            found.put(position.getGroup(), position.getRevision());
        }
        assertThat(found.keySet())
                .containsExactlyInAnyOrderElementsOf(
                        groups.stream().map(DrivenGroup::group).toList());
        return found;
    }

    private static long revisionOf(DrivenGroup group, Map<String, Long> revisions) {
        return Objects.requireNonNull(revisions.get(group.group()));
    }

    boolean hasEverything() {
        return groups.stream().allMatch(group -> revisions.getOrDefault(group.group(), -1L) == group.revision());
    }

    void close() {
        connection.source.close();
    }

    private final class Connection implements WatchReceiver {
        // Guarded by the queue's own monitor.
        private final Queue<WatchReply> unread = new ArrayDeque<>();

        private final Source source;

        Connection() {
            source = MergedWatch.begin(request, List.copyOf(groups), this);
        }

        @Nullable
        WatchReply take() {
            WatchReply taken;
            boolean ready;
            synchronized (unread) {
                taken = unread.poll();
                ready = unread.isEmpty();
            }
            if (taken != null && ready) {
                source.proceed();
            }
            return taken;
        }

        @Override
        public boolean isReady() {
            synchronized (unread) {
                return unread.isEmpty();
            }
        }

        @Override
        public void send(WatchReply reply) {
            synchronized (unread) {
                unread.add(reply);
                assertThat(unread)
                        .as("messages that a slow client holds up")
                        .hasSizeLessThanOrEqualTo(groups.size() + 1);
            }
        }

        @Override
        public void fail(Failure failure) {
            synchronized (unread) {
                unread.add(WatchReply.newBuilder().setFailure(failure).build());
            }
        }
    }
}
