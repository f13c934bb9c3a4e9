package kvstore.net;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.Entry;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.store.GroupedWrites;
import kvstore.net.store.ServedChanges;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Get;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How a single server reads snapshots for conditional writes, atomic gets and scans, also if the store fails. */
@Timeout(300)
class SnapshotReadsTest {
    private static final String CORRUPT = "corrupt";

    private final List<String> reads = new CopyOnWriteArrayList<>();
    private final AtomicInteger openSnapshots = new AtomicInteger();
    private final ObservedStore store = new ObservedStore();
    private volatile boolean snapshotsFail;

    SnapshotReadsTest() throws IOException {
        for (String key : List.of("a", "b", "c")) {
            store.put(key.getBytes(UTF_8), key.getBytes(UTF_8));
        }
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void writeReadsEachKeyOnce() {
        Write.Builder write = touch("a", "b", "c")
                .addConditions(
                        Condition.newBuilder().setKey(copyFromUtf8("new")).setAbsent(true))
                .addChanges(Change.newBuilder().setKey(copyFromUtf8("new")).setKeepTtl(true));

        assertThat(write(write)).allMatch(SnapshotReadsTest::isApplied);

        assertThat(reads).containsExactly("a", "b", "c", "new");
    }

    @Test
    void writeDoesNotRetainAllItsLargeValues() throws IOException {
        byte[] large = new byte[5 << 20];
        store.put("a".getBytes(UTF_8), large);

        assertThat(write(touch("a", "b"))).allMatch(SnapshotReadsTest::isApplied);

        assertThat(reads).startsWith("a", "b", "a");
        assertThat(store.get("a".getBytes(UTF_8))).isEqualTo(large);
        assertThat(store.get("b".getBytes(UTF_8))).asString(UTF_8).isEqualTo("b");
    }

    @Test
    void unreadableKeyFailsEachWriteThatNeedsItAndChangesNothing() throws IOException {
        List<Reply> replies = write(touch("a", CORRUPT), touch("b"), touch(CORRUPT));

        assertThat(replies).extracting(Reply::hasFailure).containsExactly(true, false, true);
        assertThat(expires("a")).isFalse();
        assertThat(expires("b")).isTrue();
    }

    @Test
    void unreadableKeyFailsOnlyItsOwnAtomicGet() throws InterruptedException {
        BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();
        List<Request> gets = Stream.of("a", CORRUPT, "b")
                .map(key -> Request.newBuilder()
                        .setGet(Get.newBuilder().setKey(copyFromUtf8(key)))
                        .build())
                .toList();

        try (ServedStore served = new ServedStore(store, "map")) {
            served.getAtomically(gets, Runnable::run, replies::add);

            assertThat(replies.take().getFound().getValue()).isEqualTo(copyFromUtf8("a"));
            assertThat(replies.take().getFailure().getMessage()).contains("bad block");
            assertThat(replies.take().getFound().getValue()).isEqualTo(copyFromUtf8("b"));
        }
        assertThat(replies).isEmpty();
        assertThat(openSnapshots).hasValue(0);
    }

    /** The first snapshots are taken by a worker, and later ones by the caller. */
    @Test
    void scanSnapshotIsCurrentOrReportsItsFailure() throws IOException {
        try (ServedStore served = new ServedStore(store, "map")) {
            for (byte round = 0; round < 100; round++) {
                store.put(new byte[] {1}, new byte[] {round});
                snapshotsFail = false;
                try (Snapshot snapshot = served.scanSnapshot(KeyRange.all()).join()) {
                    assertThat(snapshot.get(new byte[] {1})).containsExactly(round);
                }

                snapshotsFail = true;
                assertThatThrownBy(served.scanSnapshot(KeyRange.all())::join).hasRootCauseMessage("no snapshot");
            }
        }
        assertThat(openSnapshots).hasValue(0);
    }

    /** Returns a write that gives TTLs to keys, if they exist. */
    private static Write.Builder touch(String... keys) {
        Write.Builder write = Write.newBuilder();
        for (String key : keys) {
            write.addConditionsBuilder().setKey(copyFromUtf8(key)).setAbsent(false);
            write.addChangesBuilder()
                    .setKey(copyFromUtf8(key))
                    .setKind(Change.Kind.TOUCH)
                    .setTtlMillis(3_600_000);
        }
        return write;
    }

    private List<Reply> write(Write.Builder... group) {
        List<Reply> replies = new ArrayList<>();
        GroupedWrites writes = new GroupedWrites(store, new ServedChanges(store), Durability.SYNC, Runnable::run);
        for (Write.Builder write : group) {
            writes.add(Request.newBuilder().setWrite(write).build(), replies::add);
        }
        writes.begin();
        assertThat(replies).hasSameSizeAs(group);
        return replies;
    }

    private static boolean isApplied(Reply reply) {
        return reply.hasWritten() && reply.getWritten().getRefusedCondition() == 0;
    }

    private boolean expires(String key) throws IOException {
        Entry entry = store.find(key.getBytes(UTF_8));
        return entry != null && entry.expiry().isPresent();
    }

    private final class ObservedStore extends ForwardingStore {
        ObservedStore() throws IOException {
            super(StorageEngine.named("map")
                    .open(Path.of("/data"), StoreOptions.defaults().withDisk(new SimulatedDisk())));
        }

        @Override
        public Snapshot snapshot() throws IOException {
            if (snapshotsFail) {
                throw new IOException("no snapshot");
            }
            openSnapshots.incrementAndGet();
            return new ObservedSnapshot(super.snapshot());
        }
    }

    private final class ObservedSnapshot implements Snapshot {
        private final Snapshot snapshot;

        ObservedSnapshot(Snapshot snapshot) {
            this.snapshot = snapshot;
        }

        @Override
        public @Nullable Entry find(byte[] key) throws IOException {
            reads.add(new String(key, UTF_8));
            if (new String(key, UTF_8).equals(CORRUPT)) {
                throw new IOException("bad block");
            }
            return snapshot.find(key);
        }

        @Override
        public byte @Nullable [] get(byte[] key) throws IOException {
            return snapshot.get(key);
        }

        @Override
        public Cursor scan(KeyRange range) throws IOException {
            return snapshot.scan(range);
        }

        @Override
        public Cursor scanReverse(KeyRange range) throws IOException {
            return snapshot.scanReverse(range);
        }

        @Override
        public void close() throws IOException {
            openSnapshots.decrementAndGet();
            snapshot.close();
        }
    }
}
