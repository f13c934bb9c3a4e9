package kvstore.simple.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.WriteBatch;
import org.jspecify.annotations.Nullable;

/**
 * Executes commands on a store. One lock makes each change atomic, including the read and the write of {@code INCR}. A
 * read is a single get or scan, so it needs no lock, and never waits for the fsync of a write.
 *
 * <p>Keys that start with a zero byte are hidden from clients, so that a replica can keep its own state in the same store.
 */
public final class Commands implements Handler {
    public static final int MAX_RANGE_KEYS = 100;

    private static final KeyRange CLIENT_KEYS = KeyRange.of(new byte[] {1}, null);

    /** Stores the change that a command makes. */
    @FunctionalInterface
    public interface Writer {
        /** Sets a key, or deletes it if the value is {@code null}. */
        void write(byte[] key, byte @Nullable [] value) throws IOException;
    }

    private final Reader reader;
    private final Writer writer;

    public Commands(KeyValueStore store) {
        this(store, (key, value) -> store.write(batchOf(key, value)));
    }

    public Commands(Reader reader, Writer writer) {
        this.reader = reader;
        this.writer = writer;
    }

    /** Returns a new batch that sets a key, or deletes it if the value is {@code null}. */
    public static WriteBatch batchOf(byte[] key, byte @Nullable [] value) {
        return value == null ? new WriteBatch().delete(key) : new WriteBatch().put(key, value);
    }

    @Override
    public Reply handle(Command command) throws IOException {
        if (command.isRead()) {
            return execute(command);
        }
        synchronized (this) {
            return execute(command);
        }
    }

    private Reply execute(Command command) throws IOException {
        return switch (command.name()) {
            case "PING" -> new Reply.Status("PONG");
            case "GET" -> get(command);
            case "SET" -> set(key(command, 2), command.bytes(2));
            case "DEL" -> delete(key(command, 1));
            case "INCR" -> increment(key(command, 1));
            case "RANGE" -> range(command.bytes(1), rangeLimit(command));
            case "DBSIZE" -> size();
            default ->
                throw new IllegalArgumentException(
                        "unknown command '" + command.name() + "'; try GET, SET, DEL, INCR, RANGE or DBSIZE");
        };
    }

    private Reply get(Command command) throws IOException {
        command.requireArguments(1);
        byte[] key = command.bytes(1);
        return CLIENT_KEYS.contains(key) ? new Reply.Bulk(reader.get(key)) : Reply.nil();
    }

    /** Sets a key, and replies {@link Reply#ok}. */
    private Reply set(byte[] key, byte[] value) throws IOException {
        // exercise week4/simple-commands
        writer.write(key, value);
        return Reply.ok();
        // exercise ends
    }

    /** Deletes a key. Replies 1 if it existed, and otherwise 0. */
    private Reply delete(byte[] key) throws IOException {
        // exercise week4/simple-commands
        boolean existed = reader.get(key) != null;
        writer.write(key, null);
        return new Reply.Int(existed ? 1 : 0);
        // exercise ends
    }

    /** Adds 1 to a decimal value, and replies with the sum. An absent key counts as 0. Rejects an overflow. */
    private Reply increment(byte[] key) throws IOException {
        // exercise week4/simple-commands
        byte[] value = reader.get(key);
        long number = value == null ? 0 : Command.parseNumber(value);
        if (number == Long.MAX_VALUE) {
            throw new IllegalArgumentException("increment would overflow");
        }
        writer.write(key, Long.toString(number + 1).getBytes(UTF_8));
        return new Reply.Int(number + 1);
        // exercise ends
    }

    /** Replies with the first {@code limit} keys that are at least {@code from}, each followed by its value. */
    private Reply range(byte[] from, int limit) throws IOException {
        // exercise week4/simple-commands
        List<byte[]> items = new ArrayList<>();
        try (Cursor cursor = scanFrom(from)) {
            while (items.size() < 2 * limit && cursor.next()) {
                items.add(cursor.key());
                items.add(cursor.value());
            }
        }
        return new Reply.Array(items);
        // exercise ends
    }

    private Reply size() throws IOException {
        long count = 0;
        try (Cursor cursor = reader.scan(CLIENT_KEYS)) {
            while (cursor.next()) {
                count++;
            }
        }
        return new Reply.Int(count);
    }

    /** Opens a cursor over the clients' keys that are at least {@code from}. */
    private Cursor scanFrom(byte[] from) throws IOException {
        return reader.scan(CLIENT_KEYS.contains(from) ? KeyRange.of(from, null) : CLIENT_KEYS);
    }

    /** Validates {@code RANGE from limit}, and returns the limit. */
    public static int rangeLimit(Command command) {
        command.requireArguments(2);
        return command.number(2, 1, MAX_RANGE_KEYS);
    }

    /** Validates the number of arguments and the key, and returns the key. */
    private static byte[] key(Command command, int arguments) {
        command.requireArguments(arguments);
        if (!CLIENT_KEYS.contains(command.bytes(1))) {
            throw new IllegalArgumentException("a key must not be empty or start with a zero byte");
        }
        return command.bytes(1);
    }
}
