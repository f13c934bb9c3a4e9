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
            throw new IllegalArgumentException("usage: ServerMain ENGINE DIRECTORY PORT [GRPC_PORT]");
        }
        Handler commands = new Commands(openStore(args[0], args[1]));
        if (args.length == 4) {
            new GrpcService(commands).start(Integer.parseInt(args[3]));
        }
        Server.start(Integer.parseInt(args[2]), commands);
    }

    /** Opens a store that fsyncs every write. */
    public static KeyValueStore openStore(String engine, String directory) throws IOException {
        StoreOptions options =
                StoreOptions.defaults().withDurability(Durability.SYNC).withMemtableBytes(MEMTABLE_BYTES);
        return StorageEngine.named(engine).open(Path.of(directory), options);
    }
}
