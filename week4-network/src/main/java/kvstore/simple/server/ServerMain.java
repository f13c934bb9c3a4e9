package kvstore.simple.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;

/** The process of a server. It needs no shutdown, because every acknowledged write is already durable. */
public final class ServerMain {
    /** Small, so that a short experiment causes flushes and compactions. */
    private static final int MEMTABLE_BYTES = 64 << 10;

    private ServerMain() {}

    public static void main(String[] args) throws IOException {
        Invocation invocation = Invocation.of(args, "GRPC_PORT");
        Optional<Integer> grpcPort = invocation.extra().map(Invocation::parsePort);
        Handler commands = new Commands(openStore(invocation.directory()));
        if (grpcPort.isPresent()) {
            new GrpcService(commands).start(grpcPort.get());
        }
        Server.start(invocation.port(), commands);
        System.out.println("Listening on port " + invocation.port());
    }

    /** Opens a store that fsyncs every write. */
    public static KeyValueStore openStore(Path directory) throws IOException {
        StoreOptions options =
                StoreOptions.defaults().withDurability(Durability.SYNC).withMemtableBytes(MEMTABLE_BYTES);
        return new ServerEngine().open(directory, options);
    }
}
