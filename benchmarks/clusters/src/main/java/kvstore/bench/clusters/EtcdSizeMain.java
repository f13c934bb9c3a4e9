package kvstore.bench.clusters;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.report.Provenance;
import kvstore.etcd.v3.CompactionRequest;
import kvstore.etcd.v3.DeleteRangeRequest;
import kvstore.etcd.v3.PutRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RequestOp;
import kvstore.etcd.v3.TxnRequest;
import kvstore.net.Address;

/**
 * {@code benchmarks/run etcd-size [GIGABYTES]}: stores more than etcd's maximum through its API, on one node with a heap
 * of 1 GB. Reads everything back, deletes and compacts it, and measures how soon the disk space returns.
 */
public final class EtcdSizeMain {
    private static final String PREFIX = "/data/";
    private static final int VALUE_BYTES = 10_000;
    private static final int KEYS_PER_REQUEST = 100;
    private static final int KEYS_PER_DELETION = 5_000;
    private static final int WRITERS = 4;
    private static final int MAX_WAIT_SECONDS = 900;

    private EtcdSizeMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        long keys = (long) (Double.parseDouble(arguments.length > 0 ? arguments[0] : "10") * 1e9 / VALUE_BYTES);
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(parent);
        try (ScratchDirectory scratch = ScratchDirectory.in(parent, "clusters");
                OurCluster node = new OurCluster(scratch.path().resolve("ours"), OurCluster.Kind.STANDARD, "-Xmx1g")) {
            List<Address> endpoints = node.startWithEtcd(1);
            try (EtcdApiClient client = new EtcdApiClient(endpoints)) {
                long started = System.nanoTime();
                long written = write(client, keys);
                long full = client.diskBytes();
                started = report("wrote " + keys + " keys", started, full);
                if (read(client, keys) != written) {
                    throw new IOException("the values that were read differ from those that were written");
                }
                started = report("read and verified them", started, client.diskBytes());
                deleteAndCompact(client, keys);
                started = report("deleted and compacted them", started, client.diskBytes());
                awaitDiskUse(client, full / 50);
                var _ = report("waited for the space", started, client.diskBytes());
                System.out.println("\n" + Provenance.of(machine, "benchmarks/run etcd-size"));
            }
        }
    }

    private static void awaitDiskUse(EtcdApiClient client, long maxBytes) throws IOException, InterruptedException {
        for (int second = 0; client.diskBytes() > maxBytes; second++) {
            if (second == MAX_WAIT_SECONDS) {
                throw new IOException("the disk space was not freed within " + MAX_WAIT_SECONDS + " seconds");
            }
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private static long report(String step, long startedNanos, long diskBytes) {
        System.out.printf(
                Locale.ROOT,
                "- %s: %.0f s, then %,d MB on disk%n",
                step,
                (System.nanoTime() - startedNanos) / 1e9,
                diskBytes / 1_000_000);
        return System.nanoTime();
    }

    /** Returns a checksum of the pairs that does not depend on their order. */
    private static long write(EtcdApiClient client, long keys) {
        List<Long> firstKeys =
                new ArrayList<>(LongStream.iterate(0, first -> first < keys, first -> first + KEYS_PER_REQUEST)
                        .boxed()
                        .toList());
        Collections.shuffle(firstKeys, new Random(1));
        ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
        try {
            List<CompletableFuture<Long>> checksums = firstKeys.stream()
                    .map(first -> CompletableFuture.supplyAsync(
                            () -> write(client, first, (int) Math.min(KEYS_PER_REQUEST, keys - first)), writers))
                    .toList();
            return checksums.stream().mapToLong(CompletableFuture::join).sum();
        } finally {
            writers.shutdownNow();
        }
    }

    private static long write(EtcdApiClient client, long first, int count) {
        TxnRequest puts = EtcdApiClient.puts(PREFIX, first, count, () -> EtcdApiClient.randomBytes(VALUE_BYTES));
        var _ = client.leader().txn(puts);
        return puts.getSuccessList().stream()
                .map(RequestOp::getRequestPut)
                .mapToLong(put -> checksum(put.getKey(), put.getValue()))
                .sum();
    }

    private static long checksum(ByteString key, ByteString value) {
        CRC32C checksum = new CRC32C();
        checksum.update(key.asReadOnlyByteBuffer());
        checksum.update(value.toByteArray());
        return checksum.getValue();
    }

    private static long read(EtcdApiClient client, long keys) {
        long sum = 0;
        for (long first = 0; first < keys; first += KEYS_PER_REQUEST) {
            RangeRequest page = RangeRequest.newBuilder()
                    .setKey(EtcdApiClient.key(PREFIX, first))
                    .setRangeEnd(EtcdApiClient.key(PREFIX, first + KEYS_PER_REQUEST))
                    .build();
            sum += client.leader().range(page).getKvsList().stream()
                    .mapToLong(pair -> checksum(pair.getKey(), pair.getValue()))
                    .sum();
        }
        return sum;
    }

    private static void deleteAndCompact(EtcdApiClient client, long keys) {
        for (long first = 0; first < keys; first += KEYS_PER_DELETION) {
            var _ = client.leader()
                    .deleteRange(DeleteRangeRequest.newBuilder()
                            .setKey(EtcdApiClient.key(PREFIX, first))
                            .setRangeEnd(EtcdApiClient.key(PREFIX, first + KEYS_PER_DELETION))
                            .build());
        }
        // A compaction keeps the previous values of its own revision, so it needs a later one.
        long revision = client.leader()
                .put(PutRequest.newBuilder()
                        .setKey(EtcdApiClient.key("/end/", 0))
                        .build())
                .getHeader()
                .getRevision();
        var _ = client.leader()
                .compact(CompactionRequest.newBuilder().setRevision(revision).build());
    }
}
