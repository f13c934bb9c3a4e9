package kvstore.net.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.base.HeapGauge;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.Caller;
import kvstore.net.Claim;
import kvstore.net.RefusedException;
import kvstore.net.memory.Allowance;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OpenSnapshotsTest {
    private final AtomicLong clock = new AtomicLong();
    private final HeapGauge retained = new HeapGauge();
    private final ReaderBudget budget =
            new ReaderBudget(1 << 20, new Allowance(0), retained, Runnable::run, clock::get);
    private final OpenSnapshots snapshots = new OpenSnapshots(Duration.ofSeconds(30), clock::get, budget);

    @SuppressWarnings("NullAway.Init")
    private KeyValueStore store;

    @BeforeEach
    void open() throws IOException {
        store = StorageEngine.named("map")
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(new SimulatedDisk()));
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void snapshotOfAnInactiveClientIsClosed() throws IOException {
        long id = snapshots.add(store.snapshot()).getSnapshot();

        pass(Duration.ofSeconds(31));

        assertThat(snapshots.count()).isZero();
        assertThatThrownBy(() -> snapshots.use(id))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("30 s");
    }

    @Test
    void everyUseRenewsTheLease() throws IOException {
        long id = snapshots.add(store.snapshot()).getSnapshot();

        for (int i = 0; i < 5; i++) {
            pass(Duration.ofSeconds(20));
            assertThat(snapshots.use(id).get(new byte[1])).isNull();
        }

        assertThat(snapshots.count()).isEqualTo(1);
    }

    @Test
    void anotherUserCanNeitherRenewNorCloseASnapshot() throws IOException {
        long id = ownedBy(new Claim.Certificate("shop")).add(store.snapshot()).getSnapshot();
        OpenSnapshots other = ownedBy(new Claim.Certificate("other"));

        assertThatThrownBy(() -> other.renew(id)).isInstanceOf(RefusedException.class);
        other.close(id);

        assertThat(ownedBy(Claim.withPassword(Claim.ANONYMOUS, "shop", "secret"))
                        .use(id)
                        .get(new byte[1]))
                .isNull();
    }

    @Test
    void leasesOfAllUsersExpire() throws IOException {
        var _ = ownedBy(Claim.ADMIN).add(store.snapshot());

        pass(Duration.ofSeconds(31));

        assertThat(snapshots.count()).isZero();
    }

    @Test
    void evictedSnapshotFailsWithTheCause() throws IOException {
        long id = snapshots.add(store.snapshot()).getSnapshot();
        pass(Duration.ofSeconds(1));
        var _ = snapshots.add(store.snapshot());

        retained.add(2 << 20);
        budget.check();

        assertThatThrownBy(() -> snapshots.use(id))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("memory budget of 1 MiB");
    }

    @Test
    void renewalDoesNotProtectALeakedSnapshot() throws IOException {
        long leaked = snapshots.add(store.snapshot()).getSnapshot();
        long read = snapshots.add(store.snapshot()).getSnapshot();
        pass(Duration.ofSeconds(1));
        snapshots.use(read);
        pass(Duration.ofSeconds(1));
        snapshots.renew(leaked);

        retained.add(2 << 20);
        budget.check();

        assertThat(snapshots.count()).isEqualTo(1);
        assertThat(snapshots.use(read).get(new byte[1])).isNull();
    }

    @Test
    void numberOfSnapshotsIsBoundedWithoutWrites() throws IOException {
        for (int i = 0; i < 5_000; i++) {
            var _ = snapshots.add(store.snapshot());
        }

        assertThat(snapshots.count()).isBetween(800, 1_024);
    }

    private OpenSnapshots ownedBy(Claim claim) {
        return snapshots.ownedBy(new Caller("127.0.0.1", false, claim), "connection");
    }

    private void pass(Duration time) throws IOException {
        clock.addAndGet(time.toNanos());
        snapshots.closeExpired();
    }
}
