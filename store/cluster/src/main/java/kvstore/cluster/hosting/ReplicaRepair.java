package kvstore.cluster.hosting;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.group.StoreMachine;
import kvstore.cluster.group.StoreRepair;
import kvstore.cluster.state.SmallFile;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.Damage;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.ReplicaHealth;
import kvstore.consensus.CommittedLog;
import kvstore.consensus.Consensus;
import kvstore.io.Disk;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the corruption in a running replica to its {@link RepairDriver}, with a {@link StoreRepair} as the remedy. The
 * file {@code DAMAGED} names the corrupt table, so that a restart does not make the replica appear intact.
 *
 * <p><b>Threads.</b> One thread at a time calls {@link #check}; any thread may call the other methods.
 */
public final class ReplicaRepair {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepair.class);

    private final Consensus<?, ?> log;
    private final StoreMachine machine;
    private final RepairSources sources;
    private final RepairDriver driver;
    private final SmallFile marker;

    /** The corruption that the last check saw. */
    private @Nullable CorruptionException known;

    /** The directory of the store after the last attempt to reopen it. */
    private volatile @Nullable Path reopened;

    /** @param directory the group's directory on this node */
    public ReplicaRepair(
            Path directory,
            Disk disk,
            Consensus<?, ?> log,
            StoreMachine machine,
            RepairSources sources,
            RepairDriver driver)
            throws IOException {
        this.log = log;
        this.machine = machine;
        this.sources = sources;
        this.driver = driver;
        this.marker = new SmallFile(directory.resolve("DAMAGED"), disk);
        driver.end(false); // it may be left from an earlier run of the replica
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
                .or(driver::damage)
                .map(found -> driver.describe(found).build());
    }

    /** As {@link StoreIntegrity#trouble}. */
    public Optional<String> trouble() {
        return integrity().trouble();
    }

    public RepairHistory history() {
        return driver.history();
    }

    /** Rejects a request for a snapshot or a backup if this replica is damaged and another one may be intact. */
    public void requireFitAsSource() throws IOException {
        Optional<CorruptionException> damage = integrity().damage();
        if (damage.isPresent() && machine.hasIntactPeer()) {
            throw new IOException("this replica sends no data until it has been repaired: "
                    + damage.get().getMessage());
        }
    }

    /** Takes the next step if the replica is damaged. Call periodically. */
    @SuppressWarnings("ReferenceEquality") // each store keeps one exception
    public void check() throws IOException {
        if (driver.isAttempting()) {
            return;
        }
        CorruptionException damage = integrity()
                .damage()
                .or(() -> log.damage().flatMap(StoreIntegrity::corruptionIn))
                .orElse(null);
        if (damage != known) {
            driver.end(true); // unless the remedy has ended it, a snapshot from the leader or log compaction has
            known = damage;
            if (damage == null) {
                marker.remove();
            } else {
                driver.begin(damage);
                marker.writeHint(String.valueOf(damage.file().getFileName()));
            }
        }
        if (machine.health() != ReplicaHealth.INTACT) { // log compaction removes a corrupt segment
            driver.attemptIfDue(cancelled -> repair());
        }
    }

    private boolean repair() throws IOException {
        // A second read error suggests a failing sector, so then the store is replaced if there is a source.
        if (!machine.directory().equals(reopened) && reopen()) {
            return false;
        }
        try {
            sources.tryEach(this::repairFrom);
            return true;
        } catch (IOException e) {
            if (reopen()) {
                return false;
            }
            throw e;
        }
    }

    /** Continues with the store's own files if a read error has passed, and returns whether they are intact. */
    private boolean reopen() throws IOException {
        try (CommittedLog entries = log.openForRepair()) {
            if (!integrity().isReadableAgain()) {
                return false;
            }
            new StoreRepair(machine, entries, driver.timing()).reopen();
            LOG.warn("the replica of group {} is readable again; check its disk", sources.group());
            return true;
        } catch (IOException e) {
            CorruptionException other = StoreIntegrity.corruptionIn(e).orElseThrow(() -> e);
            LOG.warn("the replica of group {} has another damaged table: {}", sources.group(), other.getMessage());
            return false;
        } finally {
            reopened = machine.directory();
        }
    }

    private void repairFrom(Member source) throws IOException {
        try (CommittedLog entries = log.openForRepair()) {
            if (integrity().damage().isPresent()) {
                driver.setProgress("it is being repaired from " + NodeIds.nameOf(source.getId()));
                new StoreRepair(machine, entries, driver.timing()).run(sources.snapshots(), source);
            }
        }
    }
}
