package kvstore.simple.operations;

import java.io.Closeable;
import java.util.UUID;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import kvstore.KeyValueStore;
import kvstore.simple.operations.Backups.Restoring;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;

/**
 * The store of a {@link Service}: the one of week 4, a Raft node of week 8, or the router of week 9.
 *
 * @param files closes the store
 */
public record Backend(Handler commands, Backups.Source source, Peers peers, Closeable files, Restoring restoring) {
    public Backend(Handler commands, Backups.Source source, Peers peers, Closeable files) {
        this(commands, source, peers, files, Restoring.PLAIN);
    }

    public Backend with(Restoring other) {
        return new Backend(commands, source, peers, files, other);
    }

    /** Returns the backend of a single server. */
    public static Backend of(KeyValueStore store) {
        return of(new Commands(store), store);
    }

    /** Returns the backend of a store that has no other writer. A lock then keeps all commands out of a copy. */
    public static Backend of(Handler commands, Closeable files) {
        ReadWriteLock lock = new ReentrantReadWriteLock();
        return new Backend(
                command -> {
                    lock.readLock().lock();
                    try {
                        return commands.handle(command);
                    } finally {
                        lock.readLock().unlock();
                    }
                },
                () -> {
                    lock.writeLock().lock();
                    try {
                        return Backups.copyOf(commands);
                    } finally {
                        lock.writeLock().unlock();
                    }
                },
                new Peers(UUID.randomUUID().toString()), // no other process knows this secret
                files);
    }
}
