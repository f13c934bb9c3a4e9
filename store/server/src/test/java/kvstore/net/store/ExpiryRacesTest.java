package kvstore.net.store;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.Entry;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.WatchReceiver;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Failure;
import kvstore.net.v1.WatchCursor;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Keys that expire during a write, or while their watcher is disconnected. */
@Timeout(300)
class ExpiryRacesTest {
    private final TestTime time = new TestTime();
    private final KeyValueStore store = StorageEngine.named("map")
            .open(
                    Path.of("/data"),
                    StoreOptions.defaults().withDisk(new SimulatedDisk()).withTimeSource(time));
    private final ServedChanges changes = new ServedChanges(store);

    ExpiryRacesTest() throws IOException {}

    /** Advances by {@link #stepMillis} each time it is read. */
    private static final class TestTime implements TimeSource {
        private final AtomicLong millis = new AtomicLong(1_000_000);
        private volatile long stepMillis;
        private volatile long setForwardMillis;

        @Override
        public long wallMillis() {
            return millis.addAndGet(stepMillis) + setForwardMillis;
        }

        @Override
        public long steadyNanos() {
            return millis.get() * 1_000_000;
        }

        @Override
        public void sleep(long duration) {
            millis.addAndGet(duration);
        }
    }

    private static final class Client implements WatchReceiver {
        private final BlockingQueue<WatchReply> replies = new LinkedBlockingQueue<>();

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void send(WatchReply reply) {
            replies.add(reply);
        }

        @Override
        public void fail(Failure failure) {
            replies.add(WatchReply.getDefaultInstance());
        }

        List<String> events(int count) throws InterruptedException {
            List<String> events = new ArrayList<>();
            while (events.size() < count) {
                replies.take()
                        .getEventsList()
                        .forEach(event -> events.add(
                                event.getKind() + " " + event.getKey().toStringUtf8()));
            }
            return events;
        }
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void aCounterThatExpiresDuringAnIncrementNeverLosesItsTtl() throws IOException {
        time.stepMillis = 1;
        for (int ttl = 1; ttl < 20; ttl++) {
            long version = write(put("counter", ttl)).getVersion();

            write(Write.newBuilder()
                    .addConditions(condition("counter").setVersion(version))
                    .addChanges(change("counter").setKeepTtl(true)));

            Entry counter = store.find(copyFromUtf8("counter").toByteArray());
            assertThat(counter == null || counter.expiry().isPresent())
                    .as("TTL %d", ttl)
                    .isTrue();
        }
    }

    @Test
    void aClockStepBetweenAWriteAndItsCommitChangesNoTtl() throws Exception {
        try (ServedWatches watches = new ServedWatches(changes)) {
            Client client = new Client();
            var _ = watches.watch(prefix("").build(), client);
            client.replies.take();
            write(put("a", 10));

            Written written = changes.write(group -> {
                try {
                    Written result = group.add(put("b", 20).build());
                    time.setForwardMillis = 86_400_000;
                    group.write();
                    return result;
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
            time.sleep(20);

            Written refused = write(put("b", 0).addConditions(condition("b").setAbsent(true)));
            assertThat(refused.getCurrent().getVersion()).isEqualTo(written.getVersion());
            assertThat(refused.getCurrent().getDeadlineMillis()).isEqualTo(time.wallMillis());
            assertThat(client.events(3)).containsExactly("PUT a", "PUT b", "EXPIRE a");
        }
    }

    @Test
    void aKeyThatIsRenewedInTimeIsNeverReadAsExpired() {
        long version = write(put("lock", 10)).getVersion();
        write(put("other", 15));
        byte[] lock = copyFromUtf8("lock").toByteArray();

        byte[] duringCommit = changes.write(group -> {
            try {
                var _ = group.add(put("lock", 100)
                        .addConditions(condition("lock").setVersion(version))
                        .build());
                time.sleep(20);
                byte[] read = store.get(lock);
                group.write();
                return read;
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });

        assertThat(duringCommit).isNotNull();
        assertThat(write(put("other", 0).addConditions(condition("other").setAbsent(true)))
                        .getRefusedCondition())
                .isZero();
    }

    @Test
    void versionsKeepGrowingAcrossARestartAfterAStepBack() {
        long before = write(put("a", 10)).getVersion();
        time.sleep(1);
        time.setForwardMillis = -500_000;

        assertThat(new ServedChanges(store).<Long>write(WriteGroup::revision)).isGreaterThan(before);
    }

    @Test
    void versionsKeepGrowingIfAServerStartedDuringAStepForwardThatIsThenUndone() throws IOException {
        StoreOptions options =
                StoreOptions.defaults().withDisk(new SimulatedDisk()).withTimeSource(time);
        long before = 0;
        for (long stepDuringRun : new long[] {86_400_000, 0, 0, 0}) {
            try (KeyValueStore run = StorageEngine.named("map").open(Path.of("/data"), options)) {
                long first = new ServedChanges(run).<Long>write(WriteGroup::revision);
                assertThat(first).isGreaterThan(before);
                before = first;
                run.put(new byte[] {1}, new byte[] {1}, Duration.ofHours(1));
                time.setForwardMillis = stepDuringRun;
                time.sleep(10);
            }
        }
    }

    @Test
    void allConditionsOfAWriteSeeTheSameTime() {
        time.stepMillis = 1;
        for (int ttl = 1; ttl < 20; ttl++) {
            write(put("a", ttl).addChanges(change("b").setTtlMillis(ttl)));

            Written result = write(Write.newBuilder()
                    .addConditions(condition("a").setAbsent(false))
                    .addConditions(condition("b").setAbsent(true)));

            assertThat(result.getRefusedCondition()).as("TTL %d", ttl).isPositive();
        }
    }

    @Test
    void aKeyExpiresBetweenTwoWritesOfOneGroup() throws Exception {
        try (ServedWatches watches = new ServedWatches(changes)) {
            Client client = new Client();
            var _ = watches.watch(prefix("").build(), client);
            client.replies.take();
            time.stepMillis = 10;

            List<Written> results = writeGroup(
                    put("lock", 1),
                    put("lock", 0).addConditions(condition("lock").setAbsent(true)));

            assertThat(results).extracting(Written::getRefusedCondition).containsExactly(0, 0);
            assertThat(client.events(3)).containsExactly("PUT lock", "EXPIRE lock", "PUT lock");
        }
    }

    @Test
    void aResumedWatchGetsTheExpiryOfAKeyWrittenWhileItWasDisconnected() throws Exception {
        try (ServedWatches watches = new ServedWatches(changes)) {
            WatchCursor cursor = watchAndDisconnect(watches, "a/");
            write(put("a/1", 10));
            time.sleep(11);

            Client client = new Client();
            var _ = watches.watch(prefix("a/").setAfter(cursor).build(), client);

            assertThat(client.events(2)).containsExactly("PUT a/1", "EXPIRE a/1");
        }
    }

    @Test
    void aResumedWatchIsResetIfItsRangeWasNoLongerTracked() throws Exception {
        try (ServedWatches watches = new ServedWatches(changes)) {
            WatchCursor cursor = watchAndDisconnect(watches, "a/");
            changes.expirations().forgetUnwatched(System.nanoTime() + 1);
            write(put("a/1", 10));
            time.sleep(11);

            Client client = new Client();
            var _ = watches.watch(prefix("a/").setAfter(cursor).build(), client);

            WatchReply first = client.replies.take();
            assertThat(first.getReset()).isTrue();
            assertThat(first.getEventsList()).isEmpty();
        }
    }

    private WatchCursor watchAndDisconnect(ServedWatches watches, String prefix) throws Exception {
        Client client = new Client();
        WatchReceiver.Source watch = watches.watch(prefix(prefix).build(), client);
        WatchCursor cursor = client.replies.take().getCursor();
        watch.close();
        Eventually.isTrue(() -> !changes.expirations().isFollowing());
        return cursor;
    }

    private Written write(Write.Builder write) {
        return writeGroup(write).get(0);
    }

    private List<Written> writeGroup(Write.Builder... writes) {
        return changes.write(group -> {
            try {
                List<Written> results = new ArrayList<>();
                for (Write.Builder write : writes) {
                    results.add(group.add(write.build()));
                }
                group.write();
                return results;
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }

    private static WatchRequest.Builder prefix(String prefix) {
        return WatchRequest.newBuilder().setPrefix(copyFromUtf8(prefix));
    }

    private static Write.Builder put(String key, long ttlMillis) {
        return Write.newBuilder().addChanges(change(key).setTtlMillis(ttlMillis));
    }

    private static Change.Builder change(String key) {
        return Change.newBuilder().setKey(copyFromUtf8(key)).setValue(copyFromUtf8("v"));
    }

    private static Condition.Builder condition(String key) {
        return Condition.newBuilder().setKey(copyFromUtf8(key));
    }
}
