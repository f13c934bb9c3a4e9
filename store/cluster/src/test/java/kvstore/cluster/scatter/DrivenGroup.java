package kvstore.cluster.scatter;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Failures;
import kvstore.net.v1.Event;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.GroupRevision;
import kvstore.net.v1.WatchCursor;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import org.jspecify.annotations.Nullable;

/**
 * A fake shard whose watches behave like a node's, but are stepped by the test.
 *
 * <p><b>Threads.</b> Thread-safe. Like a real shard, it may hold its lock while calling the client, and takes the lock
 * when called.
 */
final class DrivenGroup implements MergedWatch.Part {
    private static final int KEYS = 5;

    private final String name;

    /** The changes of each revision, from 1. */
    private final List<List<Event>> revisions = new ArrayList<>();

    private final List<DrivenWatch> watches = new ArrayList<>();

    /** Watches cannot resume from before this revision. */
    private int forgotten;

    DrivenGroup(String name) {
        this.name = name;
    }

    @Override
    public String group() {
        return name;
    }

    synchronized int revision() {
        return revisions.size();
    }

    /** Changes some keys in one revision. */
    synchronized void write(Random random) {
        List<Event> events = new ArrayList<>();
        int first = random.nextInt(KEYS);
        for (int i = 0; i <= random.nextInt(3); i++) {
            events.add(Event.newBuilder()
                    .setKind(Event.Kind.forNumber(random.nextInt(3)))
                    .setKey(ByteString.copyFromUtf8(name + "/" + (first + i) % KEYS))
                    .setVersion(revisions.size() + 1)
                    .build());
        }
        revisions.add(events);
    }

    synchronized void forgetChanges() {
        forgotten = revisions.size();
    }

    /** Returns the changes after one revision, up to another. */
    synchronized List<Event> changes(long after, long upTo) {
        return revisions.subList((int) after, (int) upTo).stream()
                .flatMap(List::stream)
                .toList();
    }

    synchronized List<Event> entriesAt(long revision) {
        TreeMap<String, Event> entries = new TreeMap<>();
        for (Event event : changes(0, revision)) {
            if (event.getKind() == Event.Kind.PUT) {
                entries.put(event.getKey().toStringUtf8(), event);
            } else {
                entries.remove(event.getKey().toStringUtf8());
            }
        }
        return List.copyOf(entries.values());
    }

    @Override
    public synchronized WatchReceiver.Source begin(WatchRequest request, WatchReceiver receiver) {
        DrivenWatch watch = new DrivenWatch(request, receiver);
        watches.add(watch);
        return watch;
    }

    static WatchCursor cursor(String group, long revision) {
        return WatchCursor.newBuilder()
                .addRevisions(GroupRevision.newBuilder().setGroup(group).setRevision(revision))
                .build();
    }

    synchronized int openWatches() {
        return watches.size();
    }

    /** Lets each watch send one message, if it can. Returns whether one did. */
    synchronized boolean step(Random random) {
        boolean sent = false;
        for (DrivenWatch watch : List.copyOf(watches)) {
            sent |= watch.step(random);
        }
        return sent;
    }

    synchronized void failWatches() {
        List.copyOf(watches)
                .forEach(watch -> watch.receiver.fail(Failures.of(Reason.UNAVAILABLE, name + " has no majority")));
    }

    private final class DrivenWatch implements WatchReceiver.Source {
        private final WatchRequest request;
        private final WatchReceiver receiver;
        private boolean begun;

        /** Set when the client was not ready, until {@link #proceed} is called. */
        private boolean waits;

        /** The revision up to which the client has all changes; -1 while the initial contents are sent. */
        private int position = -1;

        private @Nullable List<Event> entriesLeft;
        private int revisionOfEntries;

        DrivenWatch(WatchRequest request, WatchReceiver receiver) {
            this.request = request;
            this.receiver = receiver;
        }

        boolean step(Random random) {
            if (waits) {
                return false;
            }
            if (!begun && request.getOnlyNew()) { // confirm the watch's start immediately
                begun = true;
                position = revisions.size();
                receiver.send(changes(0).build());
                return true;
            }
            if (!begun && request.hasAfter()) {
                position = (int) request.getAfter().getRevisions(0).getRevision();
            } else if (position == revisions.size()) {
                return false;
            }
            if (!receiver.isReady()) {
                waits = true;
                return false;
            }
            begun = true;
            receiver.send(next(random).build());
            return true;
        }

        private WatchReply.Builder next(Random random) {
            if (position >= forgotten) {
                return changes(random.nextInt(3) + 1);
            }
            position = -1;
            return entries(random);
        }

        private WatchReply.Builder changes(int revisionsAtMost) {
            int from = position;
            position = Math.min(revisions.size(), from + revisionsAtMost);
            return WatchReply.newBuilder()
                    .addAllEvents(DrivenGroup.this.changes(from, position))
                    .setCursor(cursor(name, position));
        }

        private WatchReply.Builder entries(Random random) {
            WatchReply.Builder page = WatchReply.newBuilder();
            List<Event> left = entriesLeft;
            if (left == null || random.nextInt(30) == 0) { // simulates a store that drops its snapshot
                page.setReset(true);
                revisionOfEntries = revisions.size();
                left = entriesAt(revisionOfEntries);
            }
            int count = Math.min(left.size(), random.nextInt(4));
            page.addAllEvents(left.subList(0, count));
            entriesLeft = left.subList(count, left.size());
            if (count == left.size()) {
                entriesLeft = null;
                position = revisionOfEntries;
                page.setReady(true).setCursor(cursor(name, position));
            }
            return page;
        }

        @Override
        public void proceed() {
            synchronized (DrivenGroup.this) {
                waits = false;
            }
        }

        @Override
        public void close() {
            synchronized (DrivenGroup.this) {
                watches.remove(this);
            }
        }
    }
}
