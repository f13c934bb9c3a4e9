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
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.Claim;
import kvstore.net.StoreService;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.memory.CursorMemory;
import kvstore.net.redis.Command.Keys;
import kvstore.net.v1.Failure.Reason;
import org.jspecify.annotations.Nullable;

/**
 * {@code KEYS}, {@code SCAN} and {@code DBSIZE}. Each iterates over a snapshot on a worker thread, because it may have
 * to skip any number of deleted keys.
 */
final class ScanCommands {
    private static final Set<String> FLAGS = Set.of(Command.READS, Command.ALONE);

    /** The approximate heap size of a key in a reply, apart from its bytes. */
    private static final int KEY_OVERHEAD_BYTES = 64;

    private static final int DEFAULT_COUNT = 10;
    private static final int READ_AHEAD_GROWTH = 4;

    private final Executor workers;
    private final ScanPositions positions = new ScanPositions();
    private final boolean readsAhead;

    /** @param readsAhead whether all scans of the store start on this server; see {@link ScanReadAhead} */
    ScanCommands(Executor workers, boolean readsAhead) {
        this.workers = workers;
        this.readsAhead = readsAhead;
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
        /** Returns {@code null} to start over with another snapshot, once the memory that was requested is available. */
        @Nullable
        Answer at(Snapshot snapshot, KeyMemory memory) throws IOException;
    }

    /** The memory for the keys of one reply, and for the cursor that reads them. */
    private static final class KeyMemory {
        private final CursorMemory cursor;
        private final long maxBytes;
        private long bytes;

        KeyMemory(RedisServer.Shared shared) {
            this.cursor =
                    new CursorMemory(shared.leases().forWork(), shared.leases().budget());
            this.maxBytes = shared.maxReplyBytes();
        }

        /** Charges a key, and returns whether it fits. */
        boolean add(ByteString key) {
            bytes += key.size() + KEY_OVERHEAD_BYTES;
            return bytes <= maxBytes && cursor.tryHoldResult(bytes);
        }
    }

    private Action slow(Session session, Look look) {
        RedisServer.Shared shared = session.access().shared();
        return new Action.Slow(() -> start(shared, look));
    }

    private CompletableFuture<Answer> start(RedisServer.Shared shared, Look look) {
        KeyMemory memory = new KeyMemory(shared);
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        Callbacks.whenDone(answer, (done, failure) -> memory.cursor.close());
        attempt(shared.service(), repeatedIfLost(look), memory, answer);
        return answer;
    }

    /** The client has seen nothing of a snapshot that is lost, so the command can start over with another. */
    private static Look repeatedIfLost(Look look) {
        AtomicInteger losses = new AtomicInteger();
        return (snapshot, memory) -> {
            try {
                return look.at(snapshot, memory);
            } catch (IOException e) {
                Reason reason = Failures.ofRead(e).getReason();
                boolean isLost = reason == Reason.SNAPSHOT_GONE || reason == Reason.UNAVAILABLE;
                if (!isLost || losses.incrementAndGet() == BatchReads.SNAPSHOT_ATTEMPTS) {
                    throw e;
                }
                return null;
            }
        };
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
                memory.cursor.cursorClosed();
                bytes += memory.cursor.retryBytes();
                memory.cursor.lease().await(bytes, () -> workers.execute(() -> attempt(service, look, memory, answer)));
            }
        });
    }

    private static Optional<Answer> look(Snapshot snapshot, Look look, KeyMemory memory) {
        try (snapshot) {
            return memory.cursor.read(true, () -> Optional.ofNullable(look.at(snapshot, memory)));
        } catch (CursorMemory.Shortage _) {
            return Optional.empty();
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
        RedisServer.Shared shared = session.access().shared();
        Scan scan = new Scan(pattern, count, shared.claim(), shared.readAhead());
        return new Action.Slow(() -> page(shared, scan, position).thenApply(answer -> {
            positions.passed(position);
            return answer;
        }));
    }

    /** The arguments of a {@code SCAN}, its user, and the keys that its server has read ahead. */
    private record Scan(GlobPattern pattern, long count, Claim claim, ScanReadAhead readAhead) {
        ScanReadAhead.Page pageAt(long position) {
            return new ScanReadAhead.Page(position, pattern.prefix(), claim);
        }
    }

    private CompletableFuture<Answer> page(RedisServer.Shared shared, Scan scan, long position) {
        ScanReadAhead readAhead = scan.readAhead;
        boolean hasWriters = readAhead.discardIfStale();
        if (position == 0) {
            readAhead.discard();
        }
        ScanReadAhead.Keys known = readAhead.take(scan.pageAt(position));
        if (known != null && known.fills(scan.count)) {
            return CompletableFuture.completedFuture(page(scan, known));
        }
        // Growing with the keys that were used limits the waste if scans are abandoned, or start all the time.
        long ahead = !readsAhead || hasWriters || position == 0
                ? 0
                : READ_AHEAD_GROWTH * (Math.min(scan.count, Integer.MAX_VALUE) + (known == null ? 0 : known.used()));
        long generation = readAhead.generation();
        return start(
                shared,
                (snapshot, memory) ->
                        scan(snapshot, begin(snapshot, position, scan.pattern), scan, ahead, generation, memory));
    }

    private Answer page(Scan scan, ScanReadAhead.Keys known) {
        int count = (int) Math.min(scan.count, known.keys().size());
        List<ByteString> found = new ArrayList<>(count);
        for (ByteString key : known.keys().subList(0, count)) {
            if (scan.pattern.matches(key)) {
                found.add(key);
            }
        }
        if (count == known.keys().size()) {
            return page(0, found);
        }
        long next = positions.at(known.keys().get(count).toByteArray());
        scan.readAhead.put(scan.pageAt(next), known.after(count));
        return page(next, found);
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

    /**
     * Examines at most {@code COUNT} keys, even if none matches, so that the client gets a reply soon.
     *
     * @param ahead how many further keys to read for the next pages
     */
    private Answer scan(Snapshot snapshot, ByteString from, Scan scan, long ahead, long generation, KeyMemory memory)
            throws IOException {
        GlobPattern pattern = scan.pattern;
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
                if (i == scan.count || isFull) {
                    long next = positions.at(cursor.key());
                    if (ahead > 0 && scan.count * KEY_OVERHEAD_BYTES < ScanReadAhead.MAX_BYTES / 2) {
                        scan.readAhead.put(scan.pageAt(next), keysFrom(cursor, ahead, generation));
                    }
                    return page(next, found);
                }
                if (pattern.matches(key)) {
                    found.add(key);
                    isFull = !memory.add(key);
                }
            }
        }
        return page(0, found);
    }

    /** Reads keys from the cursor's current one. An error ends them; it belongs to the page that needs the next key. */
    private static ScanReadAhead.Keys keysFrom(Cursor cursor, long count, long generation) {
        List<ByteString> keys = new ArrayList<>();
        boolean isLast = false;
        try {
            for (int bytes = 0; !isLast && keys.size() < count; isLast = !cursor.next()) {
                byte[] key = cursor.key();
                bytes += key.length + KEY_OVERHEAD_BYTES;
                if (bytes > ScanReadAhead.MAX_BYTES) {
                    break;
                }
                keys.add(ByteString.copyFrom(key));
            }
        } catch (IOException | CursorMemory.Shortage _) {
            return new ScanReadAhead.Keys(keys, false, 0, generation);
        }
        return new ScanReadAhead.Keys(keys, isLast, 0, generation);
    }

    private static Answer page(long next, List<ByteString> keys) {
        return out -> {
            out.array(2);
            out.bulk(Long.toUnsignedString(next));
            Answer.strings(keys).write(out);
        };
    }
}
