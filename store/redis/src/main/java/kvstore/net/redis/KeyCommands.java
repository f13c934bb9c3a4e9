package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToLongFunction;
import kvstore.net.redis.Action.OnEntries;
import kvstore.net.redis.Command.Keys;
import kvstore.net.v1.Found;

/** Generic key commands: existence, deletion and TTLs. */
final class KeyCommands {
    private static final Set<String> READS = Set.of(Command.READS, "fast");
    private static final Set<String> WRITES = Set.of(Command.WRITES, "fast");
    private static final int NO_ENTRY = -2;
    private static final int FOR_EVER = -1;

    private KeyCommands() {}

    static List<Command> all() {
        return List.of(
                new Command("del", -2, Set.of(Command.WRITES), Keys.ALL, (words, session) -> delete(keys(words))),
                new Command("unlink", -2, WRITES, Keys.ALL, (words, session) -> delete(keys(words))),
                new Command("exists", -2, READS, Keys.ALL, (words, session) -> count(words)),
                new Command("touch", -2, READS, Keys.ALL, (words, session) -> count(words)),
                new Command("type", 2, READS, Keys.FIRST, (words, session) -> {
                    ByteString key = words.get(1);
                    return Action.onPresence(
                            key, draft -> Answer.simple(draft.get(key).hasValue() ? "string" : "none"));
                }),
                new Command(
                        "ttl",
                        2,
                        READS,
                        Keys.FIRST,
                        (words, session) -> expiry(words.get(1), Found::getTtlMillis, 1000)),
                new Command(
                        "pttl", 2, READS, Keys.FIRST, (words, session) -> expiry(words.get(1), Found::getTtlMillis, 1)),
                new Command(
                        "expiretime",
                        2,
                        READS,
                        Keys.FIRST,
                        (words, session) -> expiry(words.get(1), KeyCommands::deadline, 1000)),
                new Command(
                        "pexpiretime",
                        2,
                        READS,
                        Keys.FIRST,
                        (words, session) -> expiry(words.get(1), KeyCommands::deadline, 1)),
                new Command("expire", -3, WRITES, Keys.FIRST, (words, session) -> expire(Expiry.EX, "expire", words)),
                new Command("pexpire", -3, WRITES, Keys.FIRST, (words, session) -> expire(Expiry.PX, "pexpire", words)),
                new Command(
                        "expireat", -3, WRITES, Keys.FIRST, (words, session) -> expire(Expiry.EXAT, "expireat", words)),
                new Command(
                        "pexpireat",
                        -3,
                        WRITES,
                        Keys.FIRST,
                        (words, session) -> expire(Expiry.PXAT, "pexpireat", words)),
                new Command("persist", 2, WRITES, Keys.FIRST, (words, session) -> persist(words.get(1))),
                new Command("getex", -2, WRITES, Keys.FIRST, (words, session) -> getAndExpire(words)));
    }

    private static List<ByteString> keys(List<ByteString> words) {
        return words.subList(1, words.size());
    }

    private static OnEntries delete(List<ByteString> keys) {
        return Action.onPresence(keys, draft -> {
                    int deleted = 0;
                    for (ByteString key : keys) {
                        if (draft.get(key).hasValue()) {
                            draft.delete(key);
                            deleted++;
                        }
                    }
                    return Answer.integer(deleted);
                })
                .withAdvice("; the command is atomic, so no key was deleted: name fewer keys at a time");
    }

    /** A key that is named twice counts twice. */
    private static Action count(List<ByteString> words) {
        List<ByteString> keys = keys(words);
        return Action.onPresence(
                keys,
                draft -> Answer.integer(
                        keys.stream().filter(key -> draft.get(key).hasValue()).count()));
    }

    /** Reports the TTL or the deadline of a key, rounded to the unit. */
    private static Action expiry(ByteString key, ToLongFunction<Found> inMillis, int unitMillis) {
        return Action.onPresence(key, draft -> {
            Found entry = draft.getWithExpiry(key);
            if (!entry.hasValue()) {
                return Answer.integer(NO_ENTRY);
            }
            if (entry.getTtlMillis() == 0) {
                return Answer.integer(FOR_EVER);
            }
            long millis = inMillis.applyAsLong(entry);
            return Answer.integer(millis / unitMillis + (2 * (millis % unitMillis) >= unitMillis ? 1 : 0));
        });
    }

    /**
     * Returns the entry's absolute deadline. It is computed from the remaining TTL for entries from a cluster and for
     * buffered changes, which have no absolute deadline.
     */
    private static long deadline(Found entry) {
        if (entry.getDeadlineMillis() != 0) {
            return entry.getDeadlineMillis();
        }
        long now = System.currentTimeMillis();
        return now + Math.min(entry.getTtlMillis(), Long.MAX_VALUE - now);
    }

    private static Action expire(Expiry unit, String command, List<ByteString> words) {
        ByteString key = words.get(1);
        ExpireOptions options = ExpireOptions.of(words.subList(3, words.size()));
        long ttlMillis = unit.any(words.get(2), command);
        return Action.onPresence(key, draft -> {
            if (options.isEmpty() && ttlMillis > 0) {
                return draft.touchIfPresent(key, ttlMillis) ? Answer.ONE : Answer.ZERO;
            }
            Found entry = options.isEmpty() ? draft.get(key) : draft.getWithExpiry(key);
            if (!entry.hasValue() || !options.allow(entry.getTtlMillis(), ttlMillis)) {
                return Answer.ZERO;
            }
            liveFor(draft, key, ttlMillis);
            return Answer.ONE;
        });
    }

    private static void liveFor(WriteBuffer draft, ByteString key, long ttlMillis) {
        if (ttlMillis > 0) {
            draft.touch(key, ttlMillis);
        } else {
            draft.delete(key);
        }
    }

    private static Action persist(ByteString key) {
        return Action.onPresence(key, draft -> {
            if (draft.getWithExpiry(key).getTtlMillis() == 0) {
                return Answer.ZERO;
            }
            draft.touch(key, WriteBuffer.FOR_EVER);
            return Answer.ONE;
        });
    }

    private static Action getAndExpire(List<ByteString> words) {
        ByteString key = words.get(1);
        if (words.size() == 2) {
            return Action.on(key, draft -> StringCommands.value(draft.get(key)));
        }
        String option = CommandArguments.lower(words.get(2));
        boolean persist = option.equals("persist") && words.size() == 3;
        boolean expire = Set.of("ex", "px", "exat", "pxat").contains(option) && words.size() == 4;
        if (!persist && !expire) {
            throw CommandException.syntax();
        }
        long ttlMillis =
                persist ? 0 : Expiry.valueOf(option.toUpperCase(Locale.ROOT)).positive(words.get(3), "getex");
        return Action.on(key, draft -> {
            Found entry = persist ? draft.getWithExpiry(key) : draft.get(key);
            if (entry.hasValue() && expire) {
                liveFor(draft, key, ttlMillis);
            } else if (entry.getTtlMillis() != 0 && persist) {
                draft.touch(key, WriteBuffer.FOR_EVER);
            }
            return StringCommands.value(entry);
        });
    }
}
