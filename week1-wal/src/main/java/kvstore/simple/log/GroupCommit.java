package kvstore.simple.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import kvstore.simple.BatchWriter;
import kvstore.simple.KeyValue;

/** Group commit: lets concurrent writers share an fsync. */
public final class GroupCommit {
    private GroupCommit() {}

    /**
     * Returns the writer that a store's threads call. It is created once for each open store.
     *
     * @param store executes one call at a time, with one log record and one fsync for each
     */
    public static BatchWriter around(BatchWriter store) {
        // exercise week1/fsync-budget
        return new GroupWriter(store);
    }

    /** The batches that share one fsync. */
    private static final class Group {
        final List<List<KeyValue>> batches = new ArrayList<>();

        /** Completes when the leader has finished, with its exception if it failed. */
        final CompletableFuture<Optional<Throwable>> outcome = new CompletableFuture<>();
    }

    /** The first thread that joins a group is its leader, and writes all its batches. The others wait for the outcome. */
    private static final class GroupWriter implements BatchWriter {
        private final BatchWriter store;

        /** Held during the disk write. The next group stays open while its leader waits for this lock. */
        private final Object turn = new Object();

        /** Guarded by this writer's lock. */
        private Group open = new Group();

        GroupWriter(BatchWriter store) {
            this.store = store;
        }

        @Override
        public void write(List<KeyValue> batch) throws IOException {
            Group group;
            boolean isLeader;
            synchronized (this) {
                group = open;
                isLeader = group.batches.isEmpty();
                group.batches.add(batch);
            }
            if (isLeader) {
                lead(group);
                return;
            }
            Throwable failure = group.outcome.join().orElse(null);
            if (failure != null) {
                throw new IOException("the write failed together with others: " + failure.getMessage(), failure);
            }
        }

        private void lead(Group group) throws IOException {
            try {
                synchronized (turn) {
                    synchronized (this) {
                        open = new Group();
                    }
                    store.write(group.batches.stream().flatMap(List::stream).toList());
                }
                group.outcome.complete(Optional.empty());
            } catch (IOException | RuntimeException | Error e) {
                group.outcome.complete(Optional.of(e));
                throw e;
            }
        }
        // exercise ends
    }
}
