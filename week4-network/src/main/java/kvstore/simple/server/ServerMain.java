package kvstore.simple.server;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;

/** The process of a server. It needs no shutdown, because every acknowledged write is already durable. */
public final class ServerMain {
    /** Small, so that a short experiment causes flushes and compactions. */
    private static final int MEMTABLE_BYTES = 64 << 10;

    private ServerMain() {}

    public static void main(String[] args) throws IOException {
        if (args.length < 3 || args.length > 4) {
            throw new IllegalArgumentException("usage: ServerMain ENGINE_CLASS DIRECTORY PORT [GRPC_PORT]");
        }
        Handler commands = new Commands(openStore(args[0], args[1]));
        if (args.length == 4) {
            new GrpcService(commands).start(Integer.parseInt(args[3]));
        }
        Server.start(Integer.parseInt(args[2]), commands);
    }

    /** Opens a store that fsyncs every write. The engine is loaded by name, because this module depends on none. */
    public static KeyValueStore openStore(String engineClass, String directory) throws IOException {
        StoreOptions options =
                StoreOptions.defaults().withDurability(Durability.SYNC).withMemtableBytes(MEMTABLE_BYTES);
        try {
            StorageEngine engine = Class.forName(engineClass)
                    .asSubclass(StorageEngine.class)
                    .getConstructor()
                    .newInstance();
            return engine.open(Path.of(directory), options);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot load the engine: class=" + engineClass, e);
        }
    }
}
