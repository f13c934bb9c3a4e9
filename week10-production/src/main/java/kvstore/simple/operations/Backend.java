package kvstore.simple.operations;

import java.io.Closeable;
import java.util.UUID;
import kvstore.KeyValueStore;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;

/**
 * The store of a {@link Service}: the one of week 4, or a Raft node of week 8.
 *
 * @param files closes the store
 */
public record Backend(Handler commands, Backups.Source source, Peers peers, Closeable files) {
    /** Returns the backend of a single server. One lock keeps all commands out of a copy. */
    public static Backend of(KeyValueStore store) {
        Commands commands = new Commands(store);
        Object lock = new Object();
        return new Backend(
                command -> {
                    synchronized (lock) {
                        return commands.handle(command);
                    }
                },
                () -> {
                    synchronized (lock) {
                        return Backups.copyOf(commands);
                    }
                },
                new Peers(UUID.randomUUID().toString()), // no other process knows this secret
                store);
    }
}
