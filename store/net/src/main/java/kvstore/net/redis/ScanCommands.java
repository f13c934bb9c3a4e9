package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.StoreService;
import kvstore.net.redis.Command.Keys;

/** {@code KEYS}, {@code SCAN} and {@code DBSIZE}. Each iterates over a snapshot on a worker thread. */
final class ScanCommands {
    private static final Set<String> FLAGS = Set.of(Command.READS, Command.ALONE);

    /** The memory limit for the keys in one reply. */
    private static final int MAX_KEYS_BYTES = 64 << 20;

    private static final int DEFAULT_COUNT = 10;

    private final Executor workers;
    private final ScanPositions positions = new ScanPositions();

    ScanCommands(Executor workers) {
        this.workers = workers;
    }

    List<Command> all() {
        return List.of(
                new Command(
                        "dbsize",
                        1,
                        FLAGS,
                        Keys.NONE,
                        (words, session) -> slow(session, snapshot -> Answer.integer(KeyCount.of(snapshot)))),
                new Command("keys", 2, FLAGS, Keys.NONE, (words, session) -> {
                    GlobPattern pattern = new GlobPattern(words.get(1));
                    return slow(session, snapshot -> keys(snapshot, pattern));
                }),
                new Command("scan", -2, FLAGS, Keys.NONE, (words, session) -> scan(words, session)));
    }

    private interface Look {
        Answer at(Snapshot snapshot) throws IOException;
    }

    private Action slow(Session session, Look look) {
        StoreService service = session.access().shared().service();
        return new Action.Slow(
                () -> service.scanSnapshot(KeyRange.all()).thenApplyAsync(snapshot -> look(snapshot, look), workers));
    }

    private static Answer look(Snapshot snapshot, Look look) {
        try (snapshot) {
            return look.at(snapshot);
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    private static Answer keys(Snapshot snapshot, GlobPattern pattern) throws IOException {
        List<ByteString> found = new ArrayList<>();
        long bytes = 0;
        try (Cursor cursor = snapshot.scan(KeyRange.prefix(pattern.prefix().toByteArray()))) {
            while (cursor.next()) {
                ByteString key = ByteString.copyFrom(cursor.key());
                if (pattern.matches(key)) {
                    found.add(key);
                    bytes += key.size() + 64L;
                }
                if (bytes > MAX_KEYS_BYTES) {
                    throw new CommandException("ERR too many keys match for one answer; use SCAN instead");
                }
            }
        }
        return Answer.strings(found);
    }

    private Action scan(List<ByteString> words, Session session) {
        long position = ScanPositions.parse(words.get(1));
        GlobPattern pattern = new GlobPattern(ByteString.copyFromUtf8("*"));
        long count = DEFAULT_COUNT;
        boolean strings = true;
        for (int i = 2; i < words.size(); i += 2) {
            String option = CommandArguments.lower(words.get(i));
            if (i + 1 == words.size()) {
                throw CommandException.syntax();
            }
            ByteString value = words.get(i + 1);
            switch (option) {
                case "match" -> pattern = new GlobPattern(value);
                case "count" -> count = CommandArguments.integer(value);
                case "type" -> strings = CommandArguments.lower(value).equals("string");
                default -> throw CommandException.syntax();
            }
            if (count < 1) {
                throw CommandException.syntax();
            }
        }
        if (!strings) {
            return Action.answer(page(0, List.of()));
        }
        GlobPattern wanted = pattern;
        long most = count;
        return slow(session, snapshot -> scan(snapshot, begin(snapshot, position, wanted), wanted, most));
    }

    /**
     * Returns the key at which a scan resumes. The scan may have started on another server or before a restart.
     *
     * @throws CommandException if the position cannot be resolved
     */
    private ByteString begin(Snapshot snapshot, long position, GlobPattern pattern) throws IOException {
        ByteString known = position == 0 ? ByteString.EMPTY : positions.key(position);
        if (known != null) {
            return known;
        }
        try (Cursor cursor = snapshot.scan(KeyRange.prefix(pattern.prefix().toByteArray()))) {
            while (cursor.next()) {
                if (ScanPositions.number(cursor.key()) == position) {
                    return ByteString.copyFrom(cursor.key());
                }
            }
        }
        throw new CommandException(
                "ERR invalid cursor: the server does not remember this scan; begin again with SCAN 0");
    }

    /** Examines at most {@code count} keys, even if none matches, so that the client gets a reply soon. */
    private Answer scan(Snapshot snapshot, ByteString from, GlobPattern pattern, long count) throws IOException {
        List<ByteString> found = new ArrayList<>();
        ByteString prefix = pattern.prefix();
        KeyRange all = KeyRange.prefix(prefix.toByteArray());
        boolean begun = ByteString.unsignedLexicographicalComparator().compare(from, prefix) > 0;
        if (begun && !all.contains(from.toByteArray())) {
            snapshot.scan(all)
                    .close(); // permission check: a reply would leak information about another user's scan key
            return page(0, found);
        }
        long bytes = 0;
        try (Cursor cursor = snapshot.scan(begun ? KeyRange.of(from.toByteArray(), all.to()) : all)) {
            for (long i = 0; cursor.next(); i++) {
                ByteString key = ByteString.copyFrom(cursor.key());
                if (i == count || bytes > MAX_KEYS_BYTES) {
                    return page(positions.at(cursor.key()), found);
                }
                if (pattern.matches(key)) {
                    found.add(key);
                    bytes += key.size() + 64L;
                }
            }
        }
        return page(0, found);
    }

    private static Answer page(long next, List<ByteString> keys) {
        return out -> {
            out.array(2);
            out.bulk(Long.toUnsignedString(next));
            Answer.strings(keys).write(out);
        };
    }
}
