package kvstore.outages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.admin.cluster.LocalNode;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.ClusterEntry;
import kvstore.net.KvClient;
import kvstore.net.Update;
import kvstore.nodes.ProcessCluster;
import kvstore.nodes.StoredEntries;
import kvstore.production.backup.BackupDirectory;
import kvstore.production.backup.BackupRun;
import kvstore.production.backup.StoredBackup;
import org.jspecify.annotations.Nullable;

/**
 * Clients that transfer money between accounts without hash tags, and auditors that read all accounts in different
 * ways. Any request may fail during an outage, but every audit that succeeds must find the initial total.
 */
final class Bank implements Closeable {
    private static final List<String> ACCOUNTS =
            IntStream.range(0, 40).mapToObj(number -> "account:" + number).toList();
    private static final long INITIAL_BALANCE = 1_000;
    private static final int MAX_AMOUNT = 100;

    /** About the duration of a commit, so that clients give up at any of its steps. */
    private static final int MAX_ABANDON_MILLIS = 30;

    /** What the clients do. Each kind pauses between its requests, which leaves CPU to the nodes. */
    enum Kind {
        TRANSFER(10),
        TIMED_OUT_TRANSFER(100),
        CANCELED_TRANSFER(300),
        SNAPSHOT(500),
        READ_ONLY_TRANSACTION(300),
        MGET(500),
        BACKUP(2_000);

        private final long pauseMillis;

        Kind(long pauseMillis) {
            this.pauseMillis = pauseMillis;
        }

        boolean writes() {
            return this == TRANSFER || this == TIMED_OUT_TRANSFER || this == CANCELED_TRANSFER;
        }
    }

    /** Fills a new cluster with the data of an earlier one. */
    @FunctionalInterface
    interface Source {
        void restore(RestoredNodeBuilder next) throws IOException;
    }

    @FunctionalInterface
    private interface Get {
        byte @Nullable [] get(byte[] key) throws IOException;
    }

    private final ProcessCluster cluster;
    private final Path directory;
    private final KvClient client;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> working = new ArrayList<>();
    private final Map<Kind, AtomicInteger> done = new EnumMap<>(Kind.class);
    private final Map<Kind, IOException> lastFailures = new ConcurrentHashMap<>();
    private final AtomicInteger failures = new AtomicInteger();
    private volatile boolean suspended;
    private volatile boolean stopped;

    /** @param directory receives the backups and the restored data */
    Bank(ProcessCluster cluster, Path directory, long seed) throws IOException {
        this.cluster = cluster;
        this.directory = Files.createDirectories(directory);
        this.client = cluster.client(Workload.PATIENT);
        WriteBatch accounts = new WriteBatch();
        ACCOUNTS.forEach(account -> accounts.put(bytes(account), bytes(INITIAL_BALANCE)));
        client.write(accounts);
        List<Kind> kinds = new ArrayList<>(List.of(Kind.values()));
        kinds.forEach(kind -> done.put(kind, new AtomicInteger()));
        kinds.addAll(List.of(Kind.TRANSFER, Kind.TRANSFER)); // so that transfers conflict
        for (Kind kind : kinds) {
            Random random = new Random(seed + working.size());
            working.add(threads.submit(() -> run(kind, random)));
        }
    }

    private void run(Kind kind, Random random) {
        while (!stopped) {
            try {
                if (!(suspended && kind.writes()) && runOne(kind, random)) {
                    counter(kind).incrementAndGet();
                }
            } catch (IOException expectedDuringAnOutage) {
                failures.incrementAndGet();
                lastFailures.put(kind, expectedDuringAnOutage);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(kind.pauseMillis));
        }
    }

    /** Returns whether the request counts, which an abandoned transfer does only if it was still in flight. */
    private boolean runOne(Kind kind, Random random) throws IOException {
        return switch (kind) {
            case TRANSFER -> transfer(Transfer.draw(random));
            case TIMED_OUT_TRANSFER -> timeOut(Transfer.draw(random), 1 + random.nextInt(MAX_ABANDON_MILLIS));
            case CANCELED_TRANSFER -> cancel(Transfer.draw(random), random.nextInt(MAX_ABANDON_MILLIS));
            case SNAPSHOT -> {
                try (Snapshot snapshot = client.snapshot()) {
                    yield audit(kind, balances(snapshot::get));
                }
            }
            case READ_ONLY_TRANSACTION -> client.transact(transaction -> audit(kind, balances(transaction::get)));
            case MGET -> {
                List<LocalNode> nodes = cluster.nodes();
                LocalNode node = nodes.get(random.nextInt(nodes.size()));
                yield audit(kind, RedisCall.send(node, "MGET " + String.join(" ", ACCOUNTS)));
            }
            case BACKUP -> backUpAndRestore();
        };
    }

    private record Transfer(String from, String to, long amount) {
        static Transfer draw(Random random) {
            int from = random.nextInt(ACCOUNTS.size());
            int to = (from + 1 + random.nextInt(ACCOUNTS.size() - 1)) % ACCOUNTS.size();
            return new Transfer(ACCOUNTS.get(from), ACCOUNTS.get(to), 1 + random.nextInt(MAX_AMOUNT));
        }
    }

    private boolean transfer(Transfer transfer) throws IOException {
        byte[] from = bytes(transfer.from());
        byte[] to = bytes(transfer.to());
        return client.transact(transaction -> {
            transaction.put(from, plus(transaction.get(from), -transfer.amount()));
            transaction.put(to, plus(transaction.get(to), transfer.amount()));
            return true;
        });
    }

    private boolean timeOut(Transfer transfer, int millis) throws IOException {
        Update update = asUpdate(transfer);
        try {
            var _ = client.withTimeout(Duration.ofMillis(millis)).update(update);
            return false;
        } catch (IOException timedOut) {
            return true;
        }
    }

    /** Also closes the connection, so that the node notices. */
    private boolean cancel(Transfer transfer, int millis) throws IOException {
        try (KvClient leaving = cluster.client(Workload.IMPATIENT)) {
            Future<?> commit = leaving.updateAsync(asUpdate(transfer));
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
            return commit.cancel(true);
        }
    }

    private Update asUpdate(Transfer transfer) throws IOException {
        ClusterEntry from = client.getEntry(bytes(transfer.from()));
        ClusterEntry to = client.getEntry(bytes(transfer.to()));
        return new Update()
                .ifVersion(bytes(transfer.from()), from.version())
                .ifVersion(bytes(transfer.to()), to.version())
                .put(bytes(transfer.from()), plus(from.value(), -transfer.amount()))
                .put(bytes(transfer.to()), plus(to.value(), transfer.amount()));
    }

    private boolean backUpAndRestore() throws IOException {
        Path backups = directory.resolve("backups");
        BackupRun.Result backup = BackupRun.run(
                cluster.addresses(), new BackupDirectory(backups, RealDisk.instance()), 1, StoreOptions.defaults());
        assertThat(backup.warnings()).isEmpty();
        auditRestored(
                backup.name(),
                next -> StoredBackup.find(backups.resolve(backup.name()), RealDisk.instance())
                        .restore(next, KeyRange.all(), directory.resolve("scratch"), StoreOptions.defaults()));
        return true;
    }

    /** Creates the first node of a new cluster, and audits its data. No outage excuses a failure. */
    void auditRestored(String name, Source source) {
        Member self = Member.newBuilder()
                .setId(NodeName.newId("n1"))
                .setAddress("127.0.0.1:1") // the node is never started
                .setLogAddress("127.0.0.1:2")
                .build();
        try {
            Path data = Files.createTempDirectory(directory, "restored");
            try (RestoredNodeBuilder next = RestoredNodeBuilder.begin(data, self, StoreOptions.defaults())) {
                source.restore(next);
                next.finish();
            }
            var _ = audit(
                    name, StoredEntries.contents(new LocalNode(data, self)).values());
        } catch (IOException e) {
            throw new AssertionError("cannot restore " + name, e);
        }
    }

    private static List<String> balances(Get reader) throws IOException {
        List<String> balances = new ArrayList<>();
        for (String account : ACCOUNTS) {
            balances.add(text(reader.get(bytes(account))));
        }
        return balances;
    }

    private static boolean audit(Object source, Collection<String> balances) {
        assertThat(balances).as("the accounts in %s", source).hasSameSizeAs(ACCOUNTS);
        assertThat(balances.stream().mapToLong(Long::parseLong).sum())
                .as("the total in %s: %s", source, balances)
                .isEqualTo(INITIAL_BALANCE * ACCOUNTS.size());
        return true;
    }

    private static byte[] plus(byte @Nullable [] balance, long amount) {
        return bytes(Long.parseLong(text(balance)) + amount);
    }

    private static String text(byte @Nullable [] balance) {
        return new String(Objects.requireNonNull(balance, "an account is missing"), UTF_8);
    }

    private static byte[] bytes(Object value) {
        return value.toString().getBytes(UTF_8);
    }

    /** Returns when more requests of each of these kinds have succeeded. Rethrows the failure of any audit. */
    void await(int more, Kind... kinds) throws IOException, InterruptedException {
        Map<Kind, Integer> goals = new EnumMap<>(Kind.class);
        List.of(kinds).forEach(kind -> goals.put(kind, counter(kind).get() + more));
        for (Map.Entry<Kind, Integer> goal : goals.entrySet()) {
            AtomicInteger counter = counter(goal.getKey());
            try {
                Workload.awaitAnswers(counter, goal.getValue() - counter.get(), working);
            } catch (AssertionError e) {
                throw new AssertionError(goal.getKey() + " makes no progress; last failures: " + lastFailures, e);
            }
        }
    }

    private AtomicInteger counter(Kind kind) {
        return Objects.requireNonNull(done.get(kind));
    }

    /** Sets whether new transfers are withheld. Those in flight continue. */
    void suspendTransfers(boolean suspend) {
        suspended = suspend;
    }

    /** Stops the clients, and rethrows the failure of any audit. */
    void stop() throws IOException, InterruptedException {
        stopped = true;
        for (Future<?> worker : working) {
            Workload.result(worker);
        }
    }

    @Override
    public String toString() {
        return done + ", " + failures + " failed calls; last failed backup: " + lastFailures.get(Kind.BACKUP);
    }

    @Override
    public void close() {
        stopped = true;
        client.close();
        threads.shutdownNow();
    }
}
