package kvstore.simple.sharding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.IntFunction;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.lsm.MergeIterator;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import kvstore.simple.server.Server;
import org.jspecify.annotations.Nullable;

/**
 * Presents several servers as one store.
 *
 * <ol>
 *   <li>Only a key's owner has its current value. A copy on another server, left by an interrupted join, is ignored.
 *   <li>A join runs alone. All other commands share the lock, and run in parallel.
 * </ol>
 */
final class Router implements Handler {
    private final KeyValueStore members;
    private final IntFunction<Handler> servers;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    /** Guarded by the lock. Null if a commit failed, because either ring may then be on disk. */
    private @Nullable Ring ring;

    /**
     * @param members the router's own store, whose keys are the ports of the ring
     * @param initial the servers to use if that store is empty
     * @param servers returns the client for a port
     */
    Router(KeyValueStore members, List<Integer> initial, IntFunction<Handler> servers) throws IOException {
        this.members = members;
        this.servers = servers;
        List<Integer> saved = new ArrayList<>();
        try (Cursor cursor = members.scan(KeyRange.all())) {
            while (cursor.next()) {
                saved.add((int) Command.parseNumber(cursor.key()));
            }
        }
        commit(new Ring(saved.isEmpty() ? initial : saved));
    }

    @Override
    public Reply handle(Command command) throws IOException {
        Lock held = command.name().equals("JOIN") ? lock.writeLock() : lock.readLock();
        held.lock();
        try {
            return switch (command.name()) {
                case "RANGE" -> range(command.bytes(1), Commands.rangeLimit(command));
                case "DBSIZE" -> size();
                case "JOIN" -> new Reply.Int(join(emptyServer(command)));
                default -> route(command);
            };
        } finally {
            held.unlock();
        }
    }

    /** Forwards {@code GET}, {@code SET}, {@code DEL} and {@code INCR}, and answers {@code OWNER key} and {@code PING}. */
    private Reply route(Command command) throws IOException {
        // exercise week5/simple-router
        return switch (command.name()) {
            case "GET", "SET", "DEL", "INCR" -> {
                int owner = ring().owner(command.bytes(1));
                yield servers.apply(owner).handle(command);
            }
            case "OWNER" -> new Reply.Int(ring().owner(command.bytes(1)));
            case "PING" -> new Reply.Status("PONG");
            default -> throw new IllegalArgumentException("unknown command '" + command.name() + "'");
        };
        // exercise ends
    }

    private Reply range(byte[] from, int limit) throws IOException {
        List<byte[]> items = new ArrayList<>();
        EntryIterator entries = scan(ring(), from);
        for (KeyValue entry = entries.next(); entry != null && items.size() < 2 * limit; entry = entries.next()) {
            items.add(entry.key());
            items.add(requireNonNull(entry.value()));
        }
        return new Reply.Array(items);
    }

    private Reply size() throws IOException {
        long count = 0;
        EntryIterator entries = scan(ring(), Bytes.EMPTY);
        while (entries.next() != null) {
            count++;
        }
        return new Reply.Int(count);
    }

    /** Merges the keys that each server of a ring owns, starting at {@code from}. */
    private EntryIterator scan(Ring owners, byte[] from) throws IOException {
        // exercise week5/simple-scan
        List<EntryIterator> sources = new ArrayList<>();
        for (int server : owners.servers()) {
            EntryIterator stored = new RemoteScan(servers.apply(server), from);
            sources.add(() -> {
                KeyValue entry = stored.next();
                while (entry != null && owners.owner(entry.key()) != server) {
                    entry = stored.next();
                }
                return entry;
            });
        }
        return new MergeIterator(sources);
        // exercise ends
    }

    /** Adds an empty server, and returns the number of keys that moved to it. A failure at any point loses no key. */
    private long join(int server) throws IOException {
        // exercise week5/simple-rebalance
        Ring before = ring();
        Ring after = before.with(server);
        long moved = 0;
        EntryIterator all = scan(before, Bytes.EMPTY);
        for (KeyValue entry = all.next(); entry != null; entry = all.next()) {
            if (after.owner(entry.key()) == server) {
                Command set = Command.of("SET", entry.key(), requireNonNull(entry.value()));
                servers.apply(server).handle(set).as(Reply.Status.class);
                moved++;
            }
        }
        commit(after);
        EntryIterator copied = new RemoteScan(servers.apply(server), Bytes.EMPTY);
        for (KeyValue entry = copied.next(); entry != null; entry = copied.next()) {
            Handler oldOwner = servers.apply(before.owner(entry.key()));
            oldOwner.handle(Command.of("DEL", entry.key())).as(Reply.Int.class);
        }
        return moved;
        // exercise ends
    }

    /** Validates {@code JOIN port}. Copies from an interrupted join would bring back keys that were deleted since. */
    private int emptyServer(Command command) throws IOException {
        command.requireArguments(1);
        int server = command.number(1, 1, Server.MAX_PORT);
        if (ring().servers().contains(server)) {
            throw new IllegalArgumentException("the server has already joined: port=" + server);
        }
        if (new RemoteScan(servers.apply(server), Bytes.EMPTY).next() != null) {
            throw new IllegalArgumentException("only an empty server can join; start a new one: port=" + server);
        }
        return server;
    }

    /** Makes a ring durable, and then routes by it. */
    private void commit(Ring next) throws IOException {
        WriteBatch batch = new WriteBatch();
        next.servers().forEach(server -> batch.put(server.toString().getBytes(UTF_8), Bytes.EMPTY));
        ring = null;
        members.write(batch);
        ring = next;
    }

    private Ring ring() throws IOException {
        if (ring == null) {
            throw new IOException("the ring could not be saved; check the router's disk, and restart the router");
        }
        return ring;
    }
}
