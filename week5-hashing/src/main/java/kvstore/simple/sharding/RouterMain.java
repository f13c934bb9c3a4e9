package kvstore.simple.sharding;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import kvstore.KeyValueStore;
import kvstore.simple.server.Client;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Server;
import kvstore.simple.server.ServerMain;

/** The process of a router: week 4's server in front, and one of its clients for each shard. */
public final class RouterMain {
    private RouterMain() {}

    public static void main(String[] args) throws IOException {
        if (args.length < 3) {
            throw new IllegalArgumentException("usage: RouterMain DIRECTORY PORT SERVER_PORT...");
        }
        List<Integer> ports = Stream.of(args).skip(2).map(Integer::valueOf).toList();
        Map<Integer, Client> clients = new ConcurrentHashMap<>();
        KeyValueStore members = ServerMain.openStore(Path.of(args[0]));
        Router router = new Router(members, ports, port -> clients.computeIfAbsent(port, Client::new));
        Server.start(Integer.parseInt(args[1]), router);
    }

    /** Creates a router without a process or a port, for callers that connect the servers in memory. */
    public static Handler inMemory(KeyValueStore members, List<Integer> ports, IntFunction<Handler> servers)
            throws IOException {
        return new Router(members, ports, servers);
    }
}
