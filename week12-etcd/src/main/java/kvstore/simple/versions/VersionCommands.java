package kvstore.simple.versions;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kvstore.KeyRange;
import kvstore.simple.KeyValue;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;

/**
 * The commands of a {@link VersionedStore}, for the server of week 4.
 *
 * <pre>
 * SET key value [key value …]       writes one revision, and replies with its number
 * DEL key [key …]                   likewise
 * GET key [revision]                reads at a revision; by default at the current one
 * RANGE from limit [revision]       likewise
 * REVISION                          replies with the current revision
 * WATCH prefix revision [seconds]   replies with the revision at which to resume, and then with its changes, if any
 * COMPACT revision                  discards the history before a revision
 * </pre>
 */
final class VersionCommands implements Handler {
    private static final int MAX_WAIT_SECONDS = 60;

    private final VersionedStore store;

    VersionCommands(VersionedStore store) {
        this.store = store;
    }

    @Override
    public Reply handle(Command command) throws IOException {
        return switch (command.name()) {
            case "PING" -> new Reply.Status("PONG");
            case "SET" -> write(command, true);
            case "DEL" -> write(command, false);
            case "GET" -> get(command);
            case "RANGE" -> range(command);
            case "REVISION" -> new Reply.Int(store.revision());
            case "WATCH" -> watch(command);
            case "COMPACT" -> compact(command);
            default ->
                throw new IllegalArgumentException("unknown command '" + command.name()
                        + "'; try SET, DEL, GET, RANGE, REVISION, WATCH or COMPACT");
        };
    }

    private Reply write(Command command, boolean hasValues) throws IOException {
        List<KeyValue> changes = new ArrayList<>();
        int word = 1;
        do {
            changes.add(new KeyValue(command.bytes(word++), hasValues ? command.bytes(word++) : null));
        } while (word <= command.arguments());
        return new Reply.Int(store.write(changes));
    }

    private Reply get(Command command) throws IOException {
        synchronized (store) { // otherwise a compaction could overtake the current revision
            return new Reply.Bulk(store.get(command.bytes(1), revisionAt(command, 2)));
        }
    }

    private Reply range(Command command) throws IOException {
        KeyRange range = KeyRange.of(command.bytes(1), null);
        int limit = command.number(2, 1, Commands.MAX_RANGE_KEYS);
        List<byte[]> items = new ArrayList<>();
        synchronized (store) {
            store.range(range, revisionAt(command, 3), limit).forEach(pair -> addTo(items, pair));
        }
        return new Reply.Array(items);
    }

    /** Returns the revision in a command's optional last word, or else the current one. */
    private long revisionAt(Command command, int word) throws IOException {
        return hasOptional(command, word) ? command.number(word) : store.revision();
    }

    private static boolean hasOptional(Command command, int word) {
        if (command.arguments() > word) {
            throw new IllegalArgumentException("too many arguments for " + command.name());
        }
        return command.arguments() == word;
    }

    /** A long poll: waits for the next revision that changes a key with the prefix. */
    private Reply watch(Command command) throws IOException {
        Watch watch = new Watch(store, KeyRange.prefix(command.bytes(1)), command.number(2));
        int seconds = hasOptional(command, 3) ? command.number(3, 0, MAX_WAIT_SECONDS) : 0;
        long deadline = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        List<Revision> next = watch.poll(1);
        while (next.isEmpty() && awaitAfter(watch.position(), deadline)) {
            next = watch.poll(1);
        }

        List<byte[]> items = new ArrayList<>();
        items.add(Long.toString(watch.position()).getBytes(UTF_8));
        for (KeyValue change :
                next.isEmpty() ? List.<KeyValue>of() : next.get(0).changes()) {
            items.add((change.isTombstone() ? "DEL" : "SET").getBytes(UTF_8));
            addTo(items, change);
        }
        return new Reply.Array(items);
    }

    private boolean awaitAfter(long revision, long deadline) throws IOException {
        long left = deadline - System.nanoTime();
        try {
            return left > 0 && store.awaitAfter(revision, Duration.ofNanos(left));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the watch was interrupted");
        }
    }

    private static void addTo(List<byte[]> items, KeyValue change) {
        items.add(change.key());
        if (change.value() != null) {
            items.add(change.value());
        }
    }

    private Reply compact(Command command) throws IOException {
        command.requireArguments(1);
        store.compact(command.number(1));
        return Reply.ok();
    }
}
