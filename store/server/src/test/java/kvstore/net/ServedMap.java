package kvstore.net;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;

/** A store of the engine "map" on a simulated disk, served on a free port of this machine. */
public final class ServedMap implements Closeable {
    public final KeyValueStore store;
    public final ServedStore service;
    final KvServer server;

    public ServedMap() throws IOException {
        store = StorageEngine.named("map")
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(new SimulatedDisk()));
        service = new ServedStore(store, "map");
        server = KvServer.start(service, "127.0.0.1", 0);
    }

    KvClient connect() throws IOException {
        return KvClient.connect(server.address());
    }

    @Override
    public void close() throws IOException {
        server.close();
        service.close();
        store.close();
    }
}
