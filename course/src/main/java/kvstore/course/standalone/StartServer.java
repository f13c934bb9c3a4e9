package kvstore.course.standalone;

import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Server;

/** One Redis server. */
public final class StartServer {
    private StartServer() {}

    public static void main(String[] args) throws InterruptedException {
        Invocation.run(args, 2, invocation -> {
            KeyValueStore store = new ServerEngine().open(invocation.directory(), StoreOptions.defaults());
            Server.start(invocation.port(), new Commands(store));
            System.out.println("Listening on port " + invocation.port());
        });
    }
}
