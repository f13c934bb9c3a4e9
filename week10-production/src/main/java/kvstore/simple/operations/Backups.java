package kvstore.simple.operations;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import kvstore.codec.Printable;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;

/** Adds {@code BACKUP name} and {@code RESTORE name} to a store. Both reply with the number of keys in the backup. */
public final class Backups implements Handler {
    /** More than a key or a value needs in a backup, in addition to its own bytes. */
    private static final int ITEM_OVERHEAD_BYTES = 20;

    /** Copies a store. */
    @FunctionalInterface
    public interface Source {
        /** Returns all pairs as they were at one moment during the call. */
        NavigableMap<byte[], byte[]> copy() throws IOException;
    }

    /**
     * How a restore writes to a store.
     *
     * @param before the commands that precede its first write
     * @param set the name of the command that writes a pair
     */
    public record Restoring(List<Command> before, String set) {
        public static final Restoring PLAIN = new Restoring(List.of(), "SET");
    }

    private final Handler next;
    private final Source source;
    private final BackupFolder folder;
    private final Restoring restoring;

    /** A restore runs alone, because it would overwrite a write that follows its search for conflicts. */
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    /** Whether the running restore has sent {@link Restoring#before}. Guarded by the write lock. */
    private boolean isPrepared;

    public Backups(Handler next, Source source, BackupFolder folder) {
        this(next, source, folder, Restoring.PLAIN);
    }

    public Backups(Handler next, Source source, BackupFolder folder, Restoring restoring) {
        this.restoring = restoring;
        this.next = next;
        this.source = source;
        this.folder = folder;
    }

    @Override
    public Reply handle(Command command) throws IOException {
        Lock held = command.name().equals("RESTORE") ? lock.writeLock() : lock.readLock();
        held.lock();
        try {
            return switch (command.name()) {
                case "BACKUP" -> backUp(nameIn(command));
                case "RESTORE" -> {
                    isPrepared = false;
                    yield restore(nameIn(command));
                }
                default -> next.handle(command);
            };
        } finally {
            held.unlock();
        }
    }

    private static String nameIn(Command command) {
        command.requireArguments(1);
        return command.text(1);
    }

    private synchronized Reply backUp(String name) throws IOException {
        NavigableMap<byte[], byte[]> pairs = source.copy();
        folder.write(name, BackupFile.encode(pairs));
        return new Reply.Int(pairs.size());
    }

    /**
     * Sets each key of a backup. Throws {@link #conflict} first if the store has a pair that the backup lacks. So a
     * restore destroys nothing, and can be repeated after an interruption.
     */
    private synchronized Reply restore(String name) throws IOException {
        // exercise week10/simple-backup
        NavigableMap<byte[], byte[]> pairs = BackupFile.decode(folder.read(name));
        for (Map.Entry<byte[], byte[]> present : source.copy().entrySet()) {
            if (!Arrays.equals(present.getValue(), pairs.get(present.getKey()))) {
                throw conflict(present.getKey());
            }
        }
        for (Map.Entry<byte[], byte[]> pair : pairs.entrySet()) {
            set(pair.getKey(), pair.getValue());
        }
        return new Reply.Int(pairs.size());
        // exercise ends
    }

    private void set(byte[] key, byte[] value) throws IOException {
        try {
            if (!isPrepared) {
                for (Command command : restoring.before()) {
                    next.handle(command).as(Reply.Status.class);
                }
                isPrepared = true;
            }
            next.handle(Command.of(restoring.set(), key, value)).as(Reply.Status.class);
        } catch (IOException e) {
            throw new IOException("the restore is incomplete (" + e.getMessage() + "); run it again", e);
        }
    }

    private static IllegalArgumentException conflict(byte[] key) {
        return new IllegalArgumentException("the key '" + Printable.abbreviated(key)
                + "' differs from the backup; nothing was changed; restore into an empty store");
    }

    /** Copies a store that is small enough for a backup. The caller must keep it from changing meanwhile. */
    public static NavigableMap<byte[], byte[]> copyOf(Handler store) throws IOException {
        AtomicLong bytes = new AtomicLong();
        return readAll(command -> {
            Reply.Array page = store.handle(command).as(Reply.Array.class);
            page.items().forEach(item -> bytes.addAndGet(item.length + ITEM_OVERHEAD_BYTES));
            if (bytes.get() > BackupFolder.MAX_BYTES) {
                throw new IOException("a backup holds at most " + (BackupFolder.MAX_BYTES >> 20) + " MiB");
            }
            return page;
        });
    }

    /** Reads all pairs, with one {@code RANGE} for each page of {@link Commands#MAX_RANGE_KEYS} keys. */
    private static NavigableMap<byte[], byte[]> readAll(Handler store) throws IOException {
        // exercise week10/simple-backup
        NavigableMap<byte[], byte[]> pairs = BackupFile.newPairs();
        byte[] from = {};
        while (true) {
            Reply page = store.handle(Command.of("RANGE", from, Commands.MAX_RANGE_KEYS));
            List<byte[]> items = page.as(Reply.Array.class).items();
            for (int i = 0; i < items.size(); i += 2) {
                pairs.put(items.get(i), items.get(i + 1));
            }
            if (items.size() < 2 * Commands.MAX_RANGE_KEYS) {
                return pairs;
            }
            from = pairs.lastKey();
        }
        // exercise ends
    }
}
