package kvstore.cluster.hosting;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import kvstore.CorruptionException;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.group.StoreMachine;
import kvstore.cluster.group.StoreRepair;
import kvstore.cluster.peers.Neighbour;
import kvstore.cluster.ratis.RatisMember;
import kvstore.cluster.ratis.RepairLog;
import kvstore.cluster.state.SmallFile;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.Damage;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.ReplicaHealth;
import kvstore.io.BackgroundThreads;
import kvstore.io.Disk;
import kvstore.io.Reasons;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reacts to corruption in the store of a running replica by starting a {@link StoreRepair}. The
 * file {@code DAMAGED} names the corrupt table, so that a restart does not make the replica appear intact.
 *
 * <p><b>Threads.</b> One thread calls {@link #check}; any thread may call the other methods.
 */
public final class ReplicaRepair {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepair.class);
    private static final Executor REPAIRS = BackgroundThreads.named("kvstore-repair");
    static final String PENDING = "it will be repaired automatically";

    private final HostedGroup group;
    private final RatisMember<LogEntry, ?> log;
    private final StoreMachine machine;
    private final RepairHistory history;
    private final SmallFile marker;
    private volatile String progress = PENDING;
    private CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);

    /** The corruption that the last check saw. */
    private volatile @Nullable CorruptionException known;

    ReplicaRepair(
            HostedGroup group, RatisMember<LogEntry, ?> log, StoreMachine machine, RepairHistory history, Disk disk)
            throws IOException {
        this.group = group;
        this.log = log;
        this.machine = machine;
        this.history = history;
        this.marker = new SmallFile(group.directory().resolve("DAMAGED"), disk);
        machine.retryReadsWhile(group.neighbours()::hasIntactPeer);
        verifyMarkedTable();
    }

    private void verifyMarkedTable() throws IOException {
        Optional<String> name = marker.readHint();
        if (name.isEmpty()) {
            return;
        }
        try {
            for (TablePart table : integrity().tables()) {
                if (table.name().equals(name.get())) {
                    integrity().verify(table, bytes -> {});
                }
            }
            marker.remove();
        } catch (CorruptionException e) {
            LOG.debug("the replica is still damaged; the first check reports that", e);
        }
    }

    private StoreIntegrity integrity() {
        return StoreIntegrity.of(machine.store());
    }

    /** Returns the corrupt file and the state of the repair; empty if no corruption is known. */
    public Optional<Damage> damage() {
        return integrity()
                .damage()
                .or(() -> Optional.ofNullable(known))
                .map(found -> Damage.newBuilder()
                        .setFile(found.file().toString())
                        .setRepair(progress)
                        .build());
    }

    /** As {@link StoreIntegrity#trouble}. */
    public Optional<String> trouble() {
        return integrity().trouble();
    }

    public RepairHistory history() {
        return history;
    }

    /** Rejects a request for a snapshot or a backup if this replica is damaged and another one may be intact. */
    public void requireFitAsSource() throws IOException {
        Optional<CorruptionException> damage = integrity().damage();
        if (damage.isPresent() && group.neighbours().hasIntactPeer()) {
            throw new IOException("this replica sends no data until it has been repaired: "
                    + damage.get().getMessage());
        }
    }

    /** Takes the next step if the replica is damaged. Call periodically. */
    @SuppressWarnings("ReferenceEquality") // each store keeps one exception
    void check() throws IOException {
        CorruptionException before = known;
        CorruptionException damage = integrity().damage().or(log::damage).orElse(null);
        if (before != null
                && damage != before) { // readable again, or replaced by a repair or by a snapshot from the leader
            if (!integrity().hasRecoveredFrom(before)) {
                history.repaired(before);
            }
            progress = PENDING;
            known = null;
            marker.remove();
        }
        if (damage == null) {
            return;
        }
        if (damage != before) {
            LOG.error("the replica of group {} is damaged: {}", group.id(), damage.getMessage());
            known = damage;
            marker.writeHint(String.valueOf(damage.file().getFileName()));
        }
        if (group.member().health() == ReplicaHealth.INTACT) {
            return; // log compaction removes a corrupt segment
        }
        if (attempt.isDone() && history.isDue()) {
            attempt = CompletableFuture.runAsync(this::repair, REPAIRS);
        }
    }

    private void repair() {
        long started = System.nanoTime();
        String before = progress;
        List<Member> peers =
                group.neighbours().current().stream().map(Neighbour::member).toList();
        try {
            // A second read error suggests a failing sector, so then the store is replaced if there is a source.
            if (integrity().hasRecovered() || !clearReadError()) {
                repairFromOneOf(peers);
            }
        } catch (IOException | RuntimeException | Error e) {
            history.failed(started);
            progress = Reasons.of(e);
            if (!progress.equals(before) && group.member().isAlive()) {
                LOG.warn("the replica of group {} is still damaged: {}", group.id(), progress);
            }
        }
    }

    private boolean clearReadError() throws IOException {
        boolean cleared = machine.clearReadError();
        if (cleared) {
            LOG.warn("the replica of group {} is readable again; check its disk", group.id());
        }
        return cleared;
    }

    private void repairFromOneOf(List<Member> peers) throws IOException {
        try {
            RepairSources.tryEach(group.id(), peers, group.member().contacts(), this::repairFrom);
        } catch (IOException e) {
            if (!clearReadError()) {
                throw e;
            }
        }
    }

    private void repairFrom(Member source) throws IOException {
        try (RepairLog entries = log.openForRepair()) {
            if (integrity().damage().isPresent()) {
                progress = "it is being repaired from " + NodeIds.nameOf(source.getId());
                new StoreRepair(machine, entries, group.member().timing()).run(group.snapshots()::fetchOnce, source);
            }
        }
    }
}
