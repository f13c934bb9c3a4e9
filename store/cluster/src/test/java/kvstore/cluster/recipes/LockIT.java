package kvstore.cluster.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import kvstore.cluster.node.SharedCluster;
import kvstore.cluster.node.TestCluster;
import kvstore.net.ClusterStore;
import kvstore.net.Moment;
import kvstore.net.Update;
import kvstore.net.Watch;
import kvstore.net.WatchEvent;
import kvstore.net.WatchQuery;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Locks and the recipes built on them. The rules are in {@code docs/contracts/cluster.md}. */
@Timeout(600)
@ExtendWith(SharedCluster.class)
class LockIT {
    private static final Duration LONG = Duration.ofMinutes(10);

    private final ClusterStore store;

    LockIT(TestCluster cluster) throws IOException {
        this.store = cluster.client();
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    @DisplayName("Rule 15: one client holds the lock; a waiter acquires it on release, with a higher token")
    void theNextOneGetsTheLock() throws Exception {
        Lock lock = new Lock(store, bytes("lock"));
        Lease first = lock.tryTake(bytes("me"), LONG).orElseThrow();
        assertThat(lock.tryTake(bytes("you"), LONG)).isEmpty();
        CompletableFuture<Lease> waiting = CompletableFuture.supplyAsync(() -> take(lock, LONG));

        first.close();

        try (Lease second = waiting.get(5, TimeUnit.MINUTES)) {
            assertThat(second.token()).isGreaterThan(first.token());
            assertThat(store.get(bytes("lock"))).isEqualTo(bytes("next"));
            assertThat(first.isHeld()).isFalse();
        }
        assertThat(store.getEntry(bytes("lock")).isPresent()).isFalse();
    }

    @Test
    @DisplayName("Rule 15: an owner whose lock has expired cannot release the next owner's lock")
    void anOldTokenReleasesNothing() throws Exception {
        byte[] name = bytes("released");
        Lock lock = new Lock(store, name);
        Lease paused = lock.take(bytes("paused"), LONG);
        store.delete(name); // as if its TTL had expired
        try (Lease next = lock.take(bytes("next"), LONG)) {

            paused.close();

            assertThat(store.getEntry(name).version()).isEqualTo(next.token());
        }
    }

    @Test
    @LongTest
    @DisplayName("Rule 15: a renewed lock outlives its TTL")
    void aLockIsRenewed() throws Exception {
        Duration time = Duration.ofSeconds(6); // leaves 2 s per renewal, enough on a busy machine
        try (Lease lease = new Lock(store, bytes("renewed")).take(bytes("me"), time)) {
            store.update(new Update().put(bytes("clock"), bytes("1"), time.multipliedBy(2)));
            while (store.getEntry(bytes("clock")).isPresent()) {
                LockSupport.parkNanos(20_000_000);
            }

            assertThat(store.getEntry(bytes("renewed")).version()).isEqualTo(lease.token());
            assertThat(lease.isHeld()).isTrue();
        }
    }

    @Test
    @DisplayName("Rule 16: a client that cannot renew its lock is notified before another client acquires it")
    @GateTest
    void theLossIsToldFirst() throws Exception {
        Duration time = Duration.ofSeconds(1);
        Lease lost = Lease.tryTake(cutOffAfterOneUpdate(), bytes("cut"), bytes("me"), time)
                .orElseThrow();

        try (Lease next = new Lock(store, bytes("cut")).take(bytes("you"), LONG)) {
            assertThat(lost.isHeld()).isFalse();
            lost.lost().get(5, TimeUnit.MINUTES);
            assertThat(next.token()).isGreaterThan(lost.token());
        }
    }

    @Test
    @DisplayName("Rule 16: a lock is lost if the machine sleeps for longer than the TTL")
    void aLockIsLostWhileTheMachineSleeps() throws Exception {
        AtomicReference<Moment> clock = new AtomicReference<>(Moment.now());
        // No renewal completes, so only the fake clock can end the lease, even if the key expires on a busy machine.
        try (Lease lease = Lease.tryTake(
                        cutOffAfterOneUpdate(), bytes("asleep"), bytes("me"), Duration.ofSeconds(3), clock::get)
                .orElseThrow()) {
            assertThat(lease.isHeld()).isTrue();

            clock.updateAndGet(now -> new Moment(now.nanos(), now.wallMillis() + 3_600_000));

            assertThat(lease.isHeld()).isFalse();
            lease.lost().get(5, TimeUnit.MINUTES);
        }
    }

    @Test
    @DisplayName("Rule 16: a client that has lost its lock can use the remaining TTL to stop")
    @GateTest
    void aLostLockIsNotGivenFreeBeforeItsTime() throws Exception {
        byte[] name = bytes("stopping");
        AtomicBoolean connected = new AtomicBoolean();
        // The clock is frozen during the acquisition, which would release the key and retry after a slow response.
        Moment frozen = Moment.now();
        AtomicBoolean acquired = new AtomicBoolean();
        Supplier<Moment> clock = () -> acquired.get() ? Moment.now() : frozen;
        try (Watch watch = store.watch(WatchQuery.key(name));
                Lease lost = Lease.tryTake(
                                cutOffAfterOneUpdate(connected), name, bytes("me"), Duration.ofSeconds(1), clock)
                        .orElseThrow()) {
            var _ = lost.lost().thenRun(() -> connected.set(true));
            acquired.set(true);
            List<WatchEvent.Kind> events = new ArrayList<>();
            while (events.size() < 2) {
                watch.next().events().forEach(event -> events.add(event.kind()));
            }

            assertThat(events).containsExactly(WatchEvent.Kind.PUT, WatchEvent.Kind.EXPIRE);
            assertThat(lost.isHeld()).isFalse();
        }
    }

    private ClusterStore cutOffAfterOneUpdate() {
        return cutOffAfterOneUpdate(new AtomicBoolean());
    }

    /** Returns a view of the cluster whose asynchronous updates never complete until {@code connected} is set. */
    private ClusterStore cutOffAfterOneUpdate(AtomicBoolean connected) {
        return (ClusterStore) Proxy.newProxyInstance(
                LockIT.class.getClassLoader(), new Class<?>[] {ClusterStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("updateAsync") && !connected.get()) {
                        return new CompletableFuture<>();
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }

    @Test
    @DisplayName("Rule 17: the fencing token rejects writes under a lost lock")
    void anOldTokenIsRefused() throws Exception {
        byte[] name = bytes("{data}lock");
        byte[] data = bytes("{data}");
        Lock lock = new Lock(store, name);
        Lease paused = lock.take(bytes("paused"), LONG);
        store.delete(name); // as if its TTL had expired
        try (Lease next = lock.take(bytes("next"), LONG)) {
            assertThat(store.update(new Update().ifVersion(name, next.token()).put(data, bytes("next")))
                            .isDone())
                    .isTrue();

            assertThat(store.update(new Update().ifVersion(name, paused.token()).put(data, bytes("late")))
                            .isDone())
                    .isFalse();
            assertThat(store.get(data)).isEqualTo(bytes("next"));
        }
    }

    @Test
    @DisplayName("Rule 18: one of several candidates is elected, and all clients see it")
    void oneCandidateLeads() throws Exception {
        Election election = new Election(store, bytes("office"));
        try (Lease leader = election.lead(bytes("10.0.0.1:8080"), LONG)) {
            assertThat(election.leader().value()).isEqualTo(bytes("10.0.0.1:8080"));
            assertThat(election.leader().version()).isEqualTo(leader.token());
        }
        assertThat(election.leader().isPresent()).isFalse();
    }

    private static Lease take(Lock lock, Duration time) {
        try {
            return lock.take(bytes("next"), time);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("the lock was not taken", e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
