package kvstore.simple.replication;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import kvstore.KeyValueStore;
import kvstore.simple.server.Client;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Server;
import kvstore.simple.server.ServerMain;

/** The process of a primary or a standby. After a restart, the stored role overrides the arguments. */
public final class ReplicaMain {
    private static final System.Logger LOG = System.getLogger(ReplicaMain.class.getName());
    private static final int TICK_MILLIS = 100;

    private ReplicaMain() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        if (args.length < 2 || args.length > 3) {
            throw new IllegalArgumentException("usage: ReplicaMain DIRECTORY PORT [STANDBY_PORT]");
        }
        int standbyPort = args.length == 3 ? Integer.parseInt(args[2]) : ReplicaLog.NO_STANDBY;
        Map<Integer, Client> clients = new ConcurrentHashMap<>();
        KeyValueStore store = ServerMain.openStore(Path.of(args[0]));
        Replica replica = new Replica(store, standbyPort, port -> clients.computeIfAbsent(port, Client::new));
        Server server = Server.start(Integer.parseInt(args[1]), replica);
        try (server) { // a bug in replication ends the process
            tickForever(replica);
        }
    }

    /**
     * Creates a replica without a process or a port, for callers that connect the replicas in memory. It never ships in
     * the background.
     *
     * @param standbyPort the standby of a new primary, or 0 for a new standby
     */
    public static Handler inMemory(KeyValueStore store, int standbyPort, IntFunction<Handler> peers)
            throws IOException {
        return new Replica(store, standbyPort, peers);
    }

    private static void tickForever(Replica replica) throws InterruptedException {
        boolean healthy = true;
        while (true) {
            try {
                replica.tick();
                healthy = true;
            } catch (IOException e) {
                LOG.log(healthy ? Level.WARNING : Level.DEBUG, "cannot replicate: " + e.getMessage());
                healthy = false;
            }
            Thread.sleep(TICK_MILLIS);
        }
    }
}
