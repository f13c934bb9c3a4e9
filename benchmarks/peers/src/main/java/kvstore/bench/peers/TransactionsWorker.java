package kvstore.bench.peers;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import kvstore.Compression;
import kvstore.bench.process.IdleWait;
import kvstore.bench.process.Measurements;
import kvstore.bench.report.Sample;
import kvstore.bench.store.SubjectProvider.Settings;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Transfers;
import org.jspecify.annotations.Nullable;

/** The child process of {@link TransactionsMain}. Runs one suite on one store, and names each result after its row. */
public final class TransactionsWorker {
    private static final int SYNC_THREADS = 16;
    private static final int BURST_TRANSFERS = 10_000;
    private static final int BURST_ROUNDS = 2;
    private static final int BATCH_KEYS = 1_000;
    private static final int WARM_UP_STORES = 50;
    private static final int WARM_UP_RANGES = 200;

    /** More than a block, so that each warm-up scan loads an uncached block, as the measured scan does. */
    private static final int WARM_UP_RANGE_KEYS = 300;

    /** The first large stores take branches that the warm-up did not, so their scans run while Java recompiles. */
    private static final int MEASURED_RANGES = 9;

    private final boolean ours;
    private final Path directory;
    private final double seconds;
    private final int keys;
    private final Measurements measured = Measurements.empty();

    enum Suite {
        TRANSFERS,
        VIRTUAL_THREADS,
        RANGE_DELETION,
        KAFKA_STREAMS
    }

    /** Benchmark adapter for an embedded store with transactions and range deletion. */
    interface Store extends Closeable {
        Transfers.Bank bank();

        void flush() throws IOException;

        void deleteRange(byte[] from, byte[] to) throws IOException;

        /** Starts a scan, and returns its first key. */
        byte @Nullable [] firstKey(byte[] from) throws IOException;
    }

    private record Deletion(double deleteMicros, double scanMicros) {}

    private TransactionsWorker(String[] arguments) {
        this.ours = arguments[1].equals(TransactionsMain.OURS);
        this.directory = Path.of(arguments[2]);
        this.seconds = Double.parseDouble(arguments[3]);
        this.keys = Integer.parseInt(arguments[4]);
    }

    /** Takes the suite, the store, a directory, the seconds per measurement and the number of accounts. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        TransactionsWorker worker = new TransactionsWorker(arguments);
        switch (Suite.valueOf(arguments[0])) {
            case TRANSFERS -> {
                worker.transfers("transfers/s, no fsync, 1 thread", false, 1);
                IdleWait.ofDisk();
                worker.transfers("transfers/s, fsync, " + SYNC_THREADS + " threads", true, SYNC_THREADS);
            }
            case VIRTUAL_THREADS -> worker.bursts();
            case RANGE_DELETION -> worker.rangeDeletion(10 * worker.keys);
            case KAFKA_STREAMS ->
                new StateStoreLoad(worker.ours, worker.directory)
                        .run(10 * worker.keys, worker.seconds, worker.measured);
        }
        worker.measured.print();
    }

    private Store open(boolean sync) throws IOException {
        Path path = Files.createTempDirectory(directory, "store");
        Settings settings = new Settings(sync, 64 << 20, 256 << 20, Compression.NONE);
        return ours ? LeveledTransactions.open(path, settings) : new RocksDbTransactions(path, settings);
    }

    private void transfers(String row, boolean sync, int threads) throws IOException {
        try (Store store = open(sync)) {
            Transfers transfers = Transfers.among(keys, store.bank());
            transfers.perSecond(threads, sync ? seconds : 2 * seconds); // warm-up; the first one also compiles the code
            measured.add(row, transfers.perSecond(threads, seconds));
            transfers.verify();
        }
    }

    /** Measures the CPU time of the process for transfers without conflicts, each in a virtual thread of its own. */
    private void bursts() throws IOException, InterruptedException {
        try (Store store = open(true)) {
            Transfers.among(2 * BURST_TRANSFERS, store.bank());
            cpuMicrosPerTransfer(store.bank(), 1_000); // warm-up
            for (int atOnce : List.of(100, 1_000, 10_000)) {
                measured.add(
                        String.format(Locale.ROOT, "CPU microseconds per transfer, %,d virtual threads", atOnce),
                        cpuMicrosPerTransfer(store.bank(), atOnce));
            }
        }
    }

    private static double cpuMicrosPerTransfer(Transfers.Bank bank, int atOnce)
            throws IOException, InterruptedException {
        Duration before = cpuTime();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (long first = 0; first < BURST_ROUNDS * BURST_TRANSFERS; first += atOnce) {
                List<Callable<Long>> burst = LongStream.range(first, first + atOnce)
                        .map(number -> 2 * (number % BURST_TRANSFERS))
                        .<Callable<Long>>mapToObj(account -> () -> {
                            bank.transfer(Keys.inOrder(account), Keys.inOrder(account + 1));
                            return account;
                        })
                        .toList();
                for (Future<Long> transfer : threads.invokeAll(burst)) {
                    transfer.get();
                }
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
        return cpuTime().minus(before).toNanos() / 1e3 / (BURST_ROUNDS * BURST_TRANSFERS);
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    private void rangeDeletion(int count) throws IOException {
        for (int i = 0; i < WARM_UP_STORES; i++) {
            try (Store store = open(false)) {
                fill(store, WARM_UP_RANGE_KEYS * WARM_UP_RANGES + 1);
                for (long range = 0; range < WARM_UP_RANGES; range++) {
                    delete(store, WARM_UP_RANGE_KEYS * range, WARM_UP_RANGE_KEYS * (range + 1));
                }
            }
        }
        List<Deletion> deletions = new ArrayList<>();
        for (int i = 0; i < MEASURED_RANGES; i++) {
            try (Store store = open(false)) {
                fill(store, count + 2);
                delete(store, 0, 1); // the first range deletion of a leveled store upgrades its format, with fsyncs
                deletions.add(delete(store, 1, count + 1));
            }
        }
        measured.add(
                String.format(Locale.ROOT, "deleteRange of %,d keys, microseconds", count),
                Sample.median(deletions, Deletion::deleteMicros));
        measured.add("the next scan, microseconds", Sample.median(deletions, Deletion::scanMicros));
    }

    private static void fill(Store store, int count) throws IOException {
        for (int first = 0; first < count; first += BATCH_KEYS) {
            List<byte[]> batch = LongStream.range(first, Math.min(count, first + BATCH_KEYS))
                    .mapToObj(Keys::inOrder)
                    .toList();
            store.bank().create(batch, new byte[Long.BYTES]);
        }
        store.flush();
    }

    /** Deletes a range, and checks that a scan from its start finds the key after its end. */
    private static Deletion delete(Store store, long from, long to) throws IOException {
        byte[] fromKey = Keys.inOrder(from);
        byte[] toKey = Keys.inOrder(to);
        long start = System.nanoTime();
        store.deleteRange(fromKey, toKey);
        long deleted = System.nanoTime();
        byte[] first = store.firstKey(fromKey);
        long scanned = System.nanoTime();
        if (!Arrays.equals(first, toKey)) {
            throw new IOException("a scan of a deleted range did not start at the first key after it");
        }
        return new Deletion((deleted - start) / 1e3, (scanned - deleted) / 1e3);
    }
}
