package kvstore.bench.clusters;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.report.RatioTable;
import kvstore.bench.workload.Keys;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.net.Login;
import kvstore.production.backup.BackupDirectory;
import kvstore.production.backup.BackupRun;
import kvstore.production.backup.ClusterRestore;
import kvstore.production.backup.StoredBackup;

/**
 * {@code benchmarks/run restore [ROUNDS] [KEYS]}: restores one backup into new sharded clusters, with {@code
 * --into-empty} and key by key, and prints a Markdown table. The restore runs in this process.
 */
public final class RestoreMain {
    private static final int NODES = 4;
    private static final int OLD_SHARDS = 4;
    private static final int NEW_SHARDS = 6;
    private static final int VALUE_BYTES = 100;
    private static final int BATCH_KEYS = 5_000;
    private static final String INTO_EMPTY = "`--into-empty`";
    private static final String MISSING_KEYS = "only `--connect`";

    private RestoreMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
        int keys = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 2_000_000;
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(parent);
        RatioTable table = new RatioTable(INTO_EMPTY, MISSING_KEYS);
        try (ScratchDirectory scratch = ScratchDirectory.in(parent, "restore")) {
            StoredBackup backup = backUp(keys, scratch.path());
            for (int round = 0; round < rounds; round++) {
                for (String mode :
                        round % 2 == 0 ? List.of(INTO_EMPTY, MISSING_KEYS) : List.of(MISSING_KEYS, INTO_EMPTY)) {
                    measure(mode, backup, keys, parent, table);
                }
            }
        }
        String setup = String.format(
                Locale.ROOT,
                "%,d keys with values of %d bytes, from %d shards into %d shards on %d new nodes. ",
                keys,
                VALUE_BYTES,
                OLD_SHARDS,
                NEW_SHARDS,
                NODES);
        System.out.print(table.markdown(
                setup + RatioTable.caption(rounds, machine, "benchmarks/run restore " + rounds + " " + keys)));
    }

    private static StoredBackup backUp(int keys, Path scratch) throws IOException, InterruptedException {
        Path backups = scratch.resolve("backups");
        try (OurCluster cluster = new OurCluster(scratch.resolve("old"), OurCluster.Kind.STANDARD)) {
            cluster.start(NODES);
            cluster.balance(OLD_SHARDS);
            fill(cluster.client(), keys);
            var _ = BackupRun.run(
                    cluster.addresses(), new BackupDirectory(backups, RealDisk.instance()), 1, StoreOptions.defaults());
        }
        return StoredBackup.find(backups, RealDisk.instance());
    }

    private static void fill(KvClient client, int keys) throws IOException {
        Random random = new Random(1);
        byte[] value = new byte[VALUE_BYTES];
        for (int first = 0; first < keys; first += BATCH_KEYS) {
            WriteBatch batch = new WriteBatch();
            for (int key = first; key < Math.min(keys, first + BATCH_KEYS); key++) {
                random.nextBytes(value);
                batch.put(Keys.inOrder(key), value);
            }
            client.write(batch);
        }
    }

    private static void measure(String mode, StoredBackup backup, int keys, Path parent, RatioTable table)
            throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.in(parent, "restored");
                OurCluster cluster = new OurCluster(scratch.path().resolve("new"), OurCluster.Kind.STANDARD)) {
            cluster.start(NODES);
            cluster.balance(NEW_SHARDS);
            List<ProcessHandle> processes = new ArrayList<>(cluster.processes());
            processes.add(ProcessHandle.current());
            Duration cpuBefore = cpuTime(processes);
            long started = System.nanoTime();

            if (mode.equals(INTO_EMPTY)) {
                var _ = new ClusterRestore(backup, ByteString.EMPTY, scratch.path(), StoreOptions.defaults())
                        .into(cluster.addresses(), Login.NONE, progress -> {});
            } else {
                var _ = backup.restore(cluster.client(), KeyRange.all(), scratch.path(), StoreOptions.defaults());
            }

            table.add("keys/s", mode, keys * 1e9 / (System.nanoTime() - started));
            Duration cpu = cpuTime(processes).minus(cpuBefore);
            table.add("keys per CPU second of the nodes and the command", mode, keys * 1e9 / cpu.toNanos());
            requireKeys(cluster.client(), keys);
        }
    }

    /** Includes the JIT compilers, because a restore always meets new nodes. */
    private static Duration cpuTime(List<ProcessHandle> processes) {
        return processes.stream()
                .map(process -> process.info().totalCpuDuration().orElseThrow())
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static void requireKeys(KvClient client, int expected) throws IOException {
        int found = 0;
        try (Cursor cursor = client.scan(KeyRange.all())) {
            while (cursor.next()) {
                found++;
            }
        }
        if (found != expected) {
            throw new IOException("the restored cluster has " + found + " keys instead of " + expected);
        }
    }
}
