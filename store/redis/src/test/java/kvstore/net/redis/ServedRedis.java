package kvstore.net.redis;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.ServedStore;

/** A {@code map} store on a simulated disk, served over the Redis protocol on a free local port. */
final class ServedRedis implements Closeable {
    final KeyValueStore store;
    final ServedStore service;
    final RedisServer server;

    ServedRedis() throws IOException {
        this(TimeSource.SYSTEM);
    }

    ServedRedis(TimeSource time) throws IOException {
        store = StorageEngine.named("map")
                .open(
                        Path.of("/data"),
                        StoreOptions.defaults().withDisk(new SimulatedDisk()).withTimeSource(time));
        service = new ServedStore(store, "map");
        server = RedisServer.start(service, "127.0.0.1", 0);
    }

    RawClient connect() throws IOException {
        return new RawClient(server.port());
    }

    @Override
    public void close() throws IOException {
        server.close();
        service.close();
        store.close();
    }
}
