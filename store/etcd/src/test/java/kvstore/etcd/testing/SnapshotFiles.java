package kvstore.etcd.testing;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.snapshot.SnapshotReader;
import kvstore.etcd.v3.KeyValue;
import kvstore.etcd.v3.MaintenanceGrpc;
import kvstore.etcd.v3.SnapshotRequest;
import kvstore.etcd.v3.SnapshotResponse;
import kvstore.io.RealDisk;

/** Downloads snapshot files from any server of etcd's API, and reads them. */
public final class SnapshotFiles {
    private SnapshotFiles() {}

    /** Starts a download, which advances only while the caller iterates. */
    public static Iterator<SnapshotResponse> start(EtcdClient client) {
        return MaintenanceGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(5, TimeUnit.MINUTES)
                .snapshot(SnapshotRequest.getDefaultInstance());
    }

    public static Path save(EtcdClient client, Path file) throws IOException {
        return save(start(client), file);
    }

    public static Path save(Iterator<SnapshotResponse> chunks, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            while (chunks.hasNext()) {
                chunks.next().getBlob().writeTo(out);
            }
        }
        return file;
    }

    /** Returns the live keys, in the order of a range. */
    public static List<KeyValue> keys(Path file) throws IOException {
        List<KeyValue> keys = new ArrayList<>();
        try (SnapshotReader reader = SnapshotReader.open(file, RealDisk.instance())) {
            reader.readKeys(keys::add);
        }
        keys.sort(Comparator.comparing(KeyValue::getKey, KeySpan.KEY_ORDER));
        return keys;
    }
}
