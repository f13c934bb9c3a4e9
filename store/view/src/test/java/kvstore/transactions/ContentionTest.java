package kvstore.transactions;

import static kvstore.transactions.Stores.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreTransaction;
import kvstore.TransactionTimeoutException;
import kvstore.io.AppendFile;
import kvstore.io.ForwardingDisk;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.view.Codec;
import kvstore.view.KeySpace;
import kvstore.view.StoreMap;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions that wait: for their turn on a hot key, or for the commit leader. */
@Timeout(300)
@ParameterizedClass
@ValueSource(strings = {"map", "leveled"})
class ContentionTest {
    private final Semaphore fsyncs = new Semaphore(1);
    private final AtomicInteger attempts = new AtomicInteger();
    private final KeyValueStore store;
    private final StoreMap<String, Long> map;

    ContentionTest(String engine) throws IOException {
        store = StorageEngine.named(engine)
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(new GatedDisk()));
        map = StoreMap.of(store, KeySpace.named("m"), Codec.strings(), Codec.longs());
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void simultaneousIncrementsTakeTwoAttemptsEach() throws Exception {
        int increments = Sample.of(500, 10_000);
        Phaser allHaveRead = new Phaser(increments);

        inThreads(increments, transaction -> {
            map.in(transaction).merge("hot", 1L, Long::sum);
            if (attempts.incrementAndGet() <= increments) {
                allHaveRead.arriveAndAwaitAdvance();
            }
        });

        assertThat(map).containsEntry("hot", (long) increments);
        assertThat(attempts).hasValueLessThanOrEqualTo(2 * increments);
    }

    @Test
    void simultaneousUpdatesAtTheUpperEndOfAMapTakeTwoAttemptsEach() throws Exception {
        int appends = 200;
        StoreMap<Long, Long> log = StoreMap.of(store, KeySpace.named("log"), Codec.longs(), Codec.longs());
        log.set(0L, 0L);
        Phaser allHaveRead = new Phaser(appends);

        inThreads(appends, transaction -> {
            log.in(transaction).set(log.in(transaction).lastKey() + 1, 0L);
            if (attempts.incrementAndGet() <= appends) {
                allHaveRead.arriveAndAwaitAdvance();
            }
        });

        assertThat(log.lastKey()).isEqualTo(appends);
        assertThat(attempts).hasValueLessThanOrEqualTo(2 * appends);
    }

    @Test
    void readsOfTheLastKeyShareOneQueueAlthoughThatKeyMoves() throws Exception {
        FutureTask<Boolean> newcomer = new FutureTask<>(() -> map.pollLastEntry() != null);
        map.putAll(Map.of("a", 0L, "b", 0L, "c", 0L, "d", 0L));

        String taken = store.transact(transaction -> {
            String last =
                    Objects.requireNonNull(map.in(transaction).pollLastEntry()).getKey();
            if (attempts.incrementAndGet() <= 2) {
                map.delete(last);
            } else if (attempts.get() == 3) {
                awaitBlocked(Thread.startVirtualThread(newcomer));
            }
            return last;
        });

        assertThat(newcomer.get()).isTrue();
        assertThat(taken).isEqualTo("b");
    }

    @Test
    void transactionsThatOnlyReadTheChangedKeyRetryTogether() throws Exception {
        int readers = 1_000;
        Phaser allHaveRead = new Phaser(readers) {
            @Override
            protected boolean onAdvance(int phase, int parties) {
                map.putIfAbsent("setting", 1L);
                return false;
            }
        };

        inThreads(readers, transaction -> {
            var _ = map.in(transaction).get("setting");
            map.in(transaction).put("result" + attempts.incrementAndGet(), 0L);
            if (allHaveRead.getPhase() < 2) {
                allHaveRead.arriveAndAwaitAdvance(); // in a queue, the retries would pass one per second
            }
        });

        assertThat(map.size()).isEqualTo(1 + readers);
    }

    @Test
    void aTransactionThatHasLostTwiceIsNotOvertakenAgain() throws Exception {
        FutureTask<Long> newcomer = increment();

        store.runInTransaction(transaction -> {
            map.in(transaction).merge("hot", 100L, Long::sum);
            if (attempts.incrementAndGet() <= 2) {
                map.merge("hot", 1L, Long::sum);
            } else if (attempts.get() == 3) {
                awaitBlocked(Thread.startVirtualThread(newcomer));
            }
        });

        assertThat(newcomer.get()).isEqualTo(103);
    }

    @Test
    @LongTest
    void aBodyThatWaitsForATransactionQueuedAfterItDoesNotDeadlock() throws IOException {
        store.runInTransaction(transaction -> {
            map.in(transaction).merge("hot", 100L, Long::sum);
            if (attempts.incrementAndGet() <= 3) {
                map.merge("hot", 1L, Long::sum);
            }
        });

        assertThat(map).containsEntry("hot", 103L);
    }

    @Test
    void aTransactionThatIsQueuedBehindAStalledFsyncTimesOutAndWritesNothing() throws Exception {
        fsyncs.acquire();
        List<FutureTask<Long>> others = List.of(increment(), increment());
        Thread.startVirtualThread(others.getFirst());
        Eventually.isTrue(fsyncs::hasQueuedThreads);
        try {
            assertThatThrownBy(() -> store.runInTransaction(
                            Duration.ofMillis(100), transaction -> transaction.put(bytes("late"), bytes("v"))))
                    .isInstanceOf(TransactionTimeoutException.class);
            awaitBlocked(Thread.startVirtualThread(others.getLast()));
        } finally {
            fsyncs.release();
        }

        assertThat(others.getLast().get()).isEqualTo(2);
        assertThat(store.get(bytes("late"))).isNull();
    }

    private FutureTask<Long> increment() {
        return new FutureTask<>(() -> map.merge("hot", 1L, Long::sum));
    }

    private static void awaitBlocked(Thread thread) throws IOException {
        try {
            Eventually.isTrue(() -> thread.getState() == Thread.State.TIMED_WAITING || !thread.isAlive());
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private void inThreads(int count, StoreTransaction.VoidBody body) throws Exception {
        Callable<Boolean> call = () -> {
            store.runInTransaction(body);
            return true;
        };
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Boolean> each : threads.invokeAll(Collections.nCopies(count, call))) {
                each.get();
            }
        }
    }

    /** A disk on which an fsync of the log needs a permit. */
    private final class GatedDisk extends ForwardingDisk {
        GatedDisk() {
            super(new SimulatedDisk());
        }

        @Override
        public AppendFile openLog(Path file, long end) throws IOException {
            AppendFile log = super.openLog(file, end);
            return new AppendFile() {
                @Override
                public void append(byte[] bytes, int offset, int length) throws IOException {
                    log.append(bytes, offset, length);
                }

                @Override
                public void force() throws IOException {
                    fsyncs.acquireUninterruptibly();
                    fsyncs.release();
                    log.force();
                }

                @Override
                public long size() {
                    return log.size();
                }

                @Override
                public void close() throws IOException {
                    log.close();
                }
            };
        }
    }
}
