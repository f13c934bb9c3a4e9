package kvstore.cluster.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;

/** A single server and its store, for tests that compare it with a cluster. */
record SingleServer(KeyValueStore store, ServedStore service, KvServer server) implements Closeable {
    static SingleServer in(Path directory) throws IOException {
        return in(directory, StoreOptions.defaults());
    }

    static SingleServer in(Path directory, StoreOptions options) throws IOException {
        KeyValueStore store = StorageEngine.named("leveled").open(directory, options);
        ServedStore service = new ServedStore(store, "leveled");
        return new SingleServer(store, service, KvServer.start(service, "127.0.0.1", 0));
    }

    String address() {
        return server.address();
    }

    @Override
    public void close() throws IOException {
        try (store;
                service;
                server) {
            return;
        }
    }
}
