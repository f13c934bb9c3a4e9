package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.StoreService;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Lease;
import kvstore.net.redis.Command.Keys;
import org.jspecify.annotations.Nullable;

/** {@code KEYS}, {@code SCAN} and {@code DBSIZE}. Each iterates over a snapshot on a worker thread. */
final class ScanCommands {
    private static final Set<String> FLAGS = Set.of(Command.READS, Command.ALONE);

    /** The approximate heap size of a key in a reply, apart from its bytes. */
    private static final int KEY_OVERHEAD_BYTES = 64;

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
                        (words, session) -> slow(session, (snapshot, memory) -> Answer.integer(KeyCount.of(snapshot)))),
                new Command("keys", 2, FLAGS, Keys.NONE, (words, session) -> {
                    GlobPattern pattern = new GlobPattern(words.get(1));
                    return slow(session, (snapshot, memory) -> keys(snapshot, pattern, memory));
                }),
                new Command("scan", -2, FLAGS, Keys.NONE, (words, session) -> scan(words, session)));
    }

    private interface Look {
        /** Returns {@code null} if the reply has to wait for the memory that was requested. */
        @Nullable
        Answer at(Snapshot snapshot, KeyMemory memory) throws IOException;
    }

    /** The memory for the keys of one reply. */
    private static final class KeyMemory {
        private final Lease lease;
        private final long maxBytes;
        private long bytes;

        KeyMemory(RedisServer.Shared shared) {
            this.lease = shared.leases().forWork();
            this.maxBytes = shared.maxReplyBytes();
        }

        /** Charges a key, and returns whether it fits. */
        boolean add(ByteString key) {
            bytes += key.size() + KEY_OVERHEAD_BYTES;
            return bytes <= maxBytes && lease.tryHold(bytes);
        }
    }

    private Action slow(Session session, Look look) {
        RedisServer.Shared shared = session.access().shared();
        return new Action.Slow(() -> {
            KeyMemory memory = new KeyMemory(shared);
            CompletableFuture<Answer> answer = new CompletableFuture<>();
            Callbacks.whenDone(answer, (done, failure) -> memory.lease.close());
            attempt(shared.service(), look, memory, answer);
            return answer;
        });
    }

    private void attempt(StoreService service, Look look, KeyMemory memory, CompletableFuture<Answer> answer) {
        CompletableFuture<Optional<Answer>> looked =
                service.scanSnapshot(KeyRange.all()).thenApplyAsync(snapshot -> look(snapshot, look, memory), workers);
        Callbacks.whenDone(looked, answer, (found, failure) -> {
            if (failure != null) {
                answer.completeExceptionally(failure);
            } else if (found.isPresent()) {
                answer.complete(found.get());
            } else {
                long bytes = memory.bytes + memory.bytes / 8; // keys may be added meanwhile
                memory.bytes = 0;
                memory.lease.await(bytes, () -> workers.execute(() -> attempt(service, look, memory, answer)));
            }
        });
    }

    private static Optional<Answer> look(Snapshot snapshot, Look look, KeyMemory memory) {
        try (snapshot) {
            return Optional.ofNullable(look.at(snapshot, memory));
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    /** If the keys do not fit now, only measures them. */
    private static @Nullable Answer keys(Snapshot snapshot, GlobPattern pattern, KeyMemory memory) throws IOException {
        List<ByteString> found = new ArrayList<>();
        boolean fits = true;
        try (Cursor cursor = snapshot.scan(KeyRange.prefix(pattern.prefix().toByteArray()))) {
            while (cursor.next()) {
                ByteString key = ByteString.copyFrom(cursor.key());
                if (pattern.matches(key)) {
                    fits &= memory.add(key);
                    if (fits) {
                        found.add(key);
                    }
                }
                if (memory.bytes > memory.maxBytes) {
                    throw new CommandException("ERR too many keys match for one answer; use SCAN instead");
                }
            }
        }
        return fits ? Answer.strings(found) : null;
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
        return slow(
                session, (snapshot, memory) -> scan(snapshot, begin(snapshot, position, wanted), wanted, most, memory));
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
    private Answer scan(Snapshot snapshot, ByteString from, GlobPattern pattern, long count, KeyMemory memory)
            throws IOException {
        List<ByteString> found = new ArrayList<>();
        ByteString prefix = pattern.prefix();
        KeyRange all = KeyRange.prefix(prefix.toByteArray());
        boolean begun = ByteString.unsignedLexicographicalComparator().compare(from, prefix) > 0;
        if (begun && !all.contains(from.toByteArray())) {
            snapshot.scan(all)
                    .close(); // permission check: a reply would leak information about another user's scan key
            return page(0, found);
        }
        boolean isFull = false;
        try (Cursor cursor = snapshot.scan(begun ? KeyRange.of(from.toByteArray(), all.to()) : all)) {
            for (long i = 0; cursor.next(); i++) {
                ByteString key = ByteString.copyFrom(cursor.key());
                if (i == count || isFull) {
                    return page(positions.at(cursor.key()), found);
                }
                if (pattern.matches(key)) {
                    found.add(key);
                    isFull = !memory.add(key);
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
