package kvstore.etcd.migration;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import kvstore.KeyValueStore;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.state.InitialRevision;
import kvstore.codec.Printable;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.BulkLoader;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.MvccKeys;
import kvstore.etcd.snapshot.SnapshotReader;
import kvstore.etcd.v3.Event;
import kvstore.etcd.v3.KeyValue;
import kvstore.etcd.v3.LeaseStatus;
import kvstore.etcd.v3.RangeResponse;

/**
 * Copies a running etcd or a snapshot file at one revision, and verifies the copy with a second read. Keys keep their
 * revisions, versions and leases, so clients such as Kubernetes can continue with the resource versions that they know.
 *
 * <p>The import of a running etcd fails if a client writes meanwhile. Leases keep expiring although the clients are
 * stopped; the keys of those leases are imported, and expire when the new cluster starts.
 */
public final class EtcdImport {
    private static final int SHOWN_KEY_BYTES = 100;

    private final KeyValueStore target;
    private final Progress progress;
    private long done;

    /** Receives the progress, in which each key counts twice: once copied and once verified. */
    @FunctionalInterface
    public interface Progress {
        void at(long done, long total);
    }

    /**
     * What was imported.
     *
     * @param revision etcd's last revision; the new cluster starts above it
     * @param warning advice if a key is too large for the default limits
     */
    public record Result(long keys, long leases, long revision, Optional<String> warning) {}

    private EtcdImport(KeyValueStore target, Progress progress) {
        this.target = target;
        this.progress = progress;
    }

    /** Imports into a new cluster, which the caller finishes afterwards. */
    public static Result run(SourceEtcd source, RestoredNodeBuilder cluster, Progress progress) throws IOException {
        return new EtcdImport(cluster.enableExtension(), progress).copy(source);
    }

    /** Imports a snapshot file into a new cluster, which the caller finishes afterwards. */
    public static Result run(SnapshotReader source, RestoredNodeBuilder cluster, Progress progress) throws IOException {
        return new EtcdImport(cluster.enableExtension(), progress).copy(source);
    }

    private Result copy(SnapshotReader source) throws IOException {
        BulkLoader loader = new BulkLoader(target);
        source.readLeases(loader::addLease);
        source.readKeys(pair -> {
            add(pair, loader);
            advance(1, source.keyCount());
        });
        // Revisions may have been issued since the snapshot, and must not be issued again.
        long keys = loader.finish(InitialRevision.shortAbove(source.revision(), Instant.now()));
        MvccKeys copy = new MvccKeys(target, Budget.UNLIMITED);
        source.readKeys(pair -> {
            verify(pair, copy);
            advance(1, source.keyCount());
        });
        return new Result(keys, source.leaseCount(), source.revision(), loader.warning());
    }

    private Result copy(SourceEtcd source) throws IOException {
        RangeResponse start = source.count();
        long revision = start.getHeader().getRevision();
        BulkLoader loader = new BulkLoader(target);
        source.readAll(revision, page -> {
            for (KeyValue pair : page) {
                add(pair, loader);
            }
            advance(page.size(), start.getCount());
        });
        loader.flush();
        MvccKeys copy = new MvccKeys(target, Budget.UNLIMITED);
        source.readAll(revision, page -> {
            for (KeyValue pair : page) {
                verify(pair, copy);
            }
            advance(page.size(), start.getCount());
        });
        long leases = 0;
        for (LeaseStatus lease : source.leases()) {
            loader.addLease(lease.getID(), source.grantedTtl(lease.getID()));
            leases++;
        }
        long last = source.count().getHeader().getRevision(); // after everything that is copied has been read
        if (last > revision) {
            source.readEvents(revision, last, event -> {
                requireExpiry(event, source);
                loader.addLease(event.getPrevKv().getLease(), 0); // it may have ended after its TTL was read
            });
        }
        long keys = loader.finish(last + 1);
        if (keys != start.getCount() || done != 2 * keys) {
            throw new IOException(
                    "etcd counts " + start.getCount() + " keys, but returned " + keys + "; nothing was imported");
        }
        return new Result(keys, leases, last, loader.warning());
    }

    private void advance(int keys, long totalKeys) {
        done += keys;
        progress.at(done, 2 * totalKeys);
    }

    private static void add(KeyValue pair, BulkLoader loader) throws IOException {
        try {
            loader.add(pair);
        } catch (EtcdException e) {
            throw new IOException(
                    "the key " + describe(pair) + " is longer than 32 KiB, or its lease has more keys than one revision"
                            + " can delete; see the limits in docs/program/etcd.md",
                    e);
        }
    }

    private static void verify(KeyValue expected, MvccKeys copy) throws IOException {
        if (!copy.latest(expected.getKey()).equals(Optional.of(expected))) {
            throw new IOException("the copy of the key " + describe(expected)
                    + " differs from etcd's; nothing was imported, so check the disk and try again");
        }
    }

    private static void requireExpiry(Event event, SourceEtcd source) throws IOException {
        long lease = event.getPrevKv().getLease();
        if (event.getType() != Event.EventType.DELETE || lease == 0 || source.grantedTtl(lease) > 0) {
            throw new IOException(
                    "the key " + describe(event.getKv())
                            + " was changed during the import, so nothing was imported; stop all clients of etcd, and try again");
        }
    }

    private static String describe(KeyValue pair) {
        byte[] key = pair.getKey().toByteArray();
        return "'" + Printable.of(key, 0, Math.min(key.length, SHOWN_KEY_BYTES)) + "'";
    }
}
