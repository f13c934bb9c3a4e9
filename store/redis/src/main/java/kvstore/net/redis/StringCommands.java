package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import kvstore.net.redis.Command.Keys;
import kvstore.net.v1.Found;

/** Commands that read and write values. */
final class StringCommands {
    private static final Set<String> READS = Set.of(Command.READS, "fast");
    private static final Set<String> WRITES = Set.of(Command.WRITES, "denyoom", "fast");

    private StringCommands() {}

    static List<Command> all() {
        return List.of(
                new Command("get", 2, READS, Keys.FIRST, (words, session) -> {
                    ByteString key = words.get(1);
                    return Action.on(key, draft -> value(draft.get(key)));
                }),
                new Command("mget", -2, READS, Keys.ALL, (words, session) -> {
                    List<ByteString> keys = words.subList(1, words.size());
                    return Action.on(
                            keys,
                            draft -> Answer.all(keys.stream()
                                    .map(key -> value(draft.get(key)))
                                    .toList()));
                }),
                new Command("strlen", 2, READS, Keys.FIRST, (words, session) -> {
                    ByteString key = words.get(1);
                    return Action.on(
                            key,
                            draft -> Answer.integer(draft.get(key).getValue().size()));
                }),
                new Command("set", -3, WRITES, Keys.FIRST, (words, session) -> set(words)),
                new Command("setnx", 3, WRITES, Keys.FIRST, (words, session) -> setIfAbsent(words)),
                new Command("setex", 4, WRITES, Keys.FIRST, (words, session) -> setFor(Expiry.EX, words)),
                new Command("psetex", 4, WRITES, Keys.FIRST, (words, session) -> setFor(Expiry.PX, words)),
                new Command("mset", -3, WRITES, Keys.EVERY_SECOND, (words, session) -> setAll(words)),
                new Command("msetnx", -3, WRITES, Keys.EVERY_SECOND, (words, session) -> setAllIfAbsent(words)),
                new Command("getset", 3, WRITES, Keys.FIRST, (words, session) -> {
                    ByteString key = words.get(1);
                    return Action.on(key, draft -> {
                        Answer old = value(draft.get(key));
                        draft.put(key, words.get(2), WriteBuffer.FOR_EVER);
                        return old;
                    });
                }),
                new Command("getdel", 2, Set.of(Command.WRITES, "fast"), Keys.FIRST, (words, session) -> {
                    ByteString key = words.get(1);
                    return Action.on(key, draft -> {
                        Found entry = draft.get(key);
                        if (entry.hasValue()) {
                            draft.delete(key);
                        }
                        return value(entry);
                    });
                }),
                new Command("append", 3, WRITES, Keys.FIRST, (words, session) -> append(words)),
                new Command("incrbyfloat", 3, WRITES, Keys.FIRST, (words, session) -> addFloat(words)),
                new Command("incr", 2, WRITES, Keys.FIRST, (words, session) -> add(words.get(1), 1)),
                new Command("decr", 2, WRITES, Keys.FIRST, (words, session) -> add(words.get(1), -1)),
                new Command(
                        "incrby",
                        3,
                        WRITES,
                        Keys.FIRST,
                        (words, session) -> add(words.get(1), CommandArguments.integer(words.get(2)))),
                new Command("decrby", 3, WRITES, Keys.FIRST, (words, session) -> {
                    long less = CommandArguments.integer(words.get(2));
                    if (less == Long.MIN_VALUE) {
                        throw new CommandException("ERR decrement would overflow");
                    }
                    return add(words.get(1), -less);
                }));
    }

    static Answer value(Found entry) {
        return entry.hasValue() ? Answer.bulk(entry.getValue()) : Answer.NOTHING;
    }

    private static Action set(List<ByteString> words) {
        ByteString key = words.get(1);
        ByteString value = words.get(2);
        if (words.size() == 3) {
            return Action.blind(draft -> {
                draft.put(key, value, WriteBuffer.FOR_EVER);
                return Answer.OK;
            });
        }
        SetOptions options = SetOptions.of(words.subList(3, words.size()));
        if (!options.mustRead()) {
            return Action.blind(draft -> {
                options.set(draft, key, value);
                return Answer.OK;
            });
        }
        Function<WriteBuffer, Answer> decide = draft -> {
            Found old = draft.get(key);
            boolean allowed = options.allows(old.hasValue());
            if (allowed) {
                options.set(draft, key, value);
            }
            if (options.returnsOld()) {
                return value(old);
            }
            return allowed ? Answer.OK : Answer.NOTHING;
        };
        return options.returnsOld() ? Action.on(key, decide) : Action.onPresence(key, decide);
    }

    private static Action setIfAbsent(List<ByteString> words) {
        ByteString key = words.get(1);
        return Action.onPresence(key, draft -> {
            if (draft.get(key).hasValue()) {
                return Answer.ZERO;
            }
            draft.put(key, words.get(2), WriteBuffer.FOR_EVER);
            return Answer.ONE;
        });
    }

    private static Action setFor(Expiry unit, List<ByteString> words) {
        long ttlMillis = unit.positive(words.get(2), unit == Expiry.EX ? "setex" : "psetex");
        return Action.blind(draft -> {
            draft.putFor(words.get(1), words.get(3), ttlMillis);
            return Answer.OK;
        });
    }

    private static Action setAll(List<ByteString> words) {
        checkPairs(words);
        return Action.blind(draft -> {
            putPairs(draft, words);
            return Answer.OK;
        });
    }

    private static Action setAllIfAbsent(List<ByteString> words) {
        checkPairs(words);
        List<ByteString> keys = IntStream.range(0, words.size() / 2)
                .mapToObj(pair -> words.get(2 * pair + 1))
                .toList();
        return Action.onPresence(keys, draft -> {
            if (keys.stream().anyMatch(key -> draft.get(key).hasValue())) {
                return Answer.ZERO;
            }
            putPairs(draft, words);
            return Answer.ONE;
        });
    }

    private static void checkPairs(List<ByteString> words) {
        if (words.size() % 2 == 0) {
            throw CommandException.wrongNumberOfArguments(CommandArguments.lower(words.get(0)));
        }
    }

    private static void putPairs(WriteBuffer draft, List<ByteString> words) {
        for (int i = 1; i < words.size(); i += 2) {
            draft.put(words.get(i), words.get(i + 1), WriteBuffer.FOR_EVER);
        }
    }

    private static Action addFloat(List<ByteString> words) {
        ByteString key = words.get(1);
        return Action.on(key, draft -> {
            Found entry = draft.get(key);
            ByteString sum = Floats.add(entry.hasValue() ? entry.getValue() : CommandArguments.text(0), words.get(2));
            draft.put(key, sum, WriteBuffer.KEEP);
            return Answer.bulk(sum);
        });
    }

    private static Action append(List<ByteString> words) {
        ByteString key = words.get(1);
        return Action.patch(key, draft -> {
            Found entry = draft.get(key);
            ByteString value = entry.getValue().concat(words.get(2));
            draft.put(key, value, WriteBuffer.KEEP);
            return Answer.integer(value.size());
        });
    }

    private static Action add(ByteString key, long more) {
        return Action.on(key, draft -> {
            Found entry = draft.get(key);
            long value = entry.hasValue() ? CommandArguments.integer(entry.getValue()) : 0;
            try {
                value = Math.addExact(value, more);
            } catch (ArithmeticException e) {
                throw new CommandException("ERR increment or decrement would overflow");
            }
            draft.put(key, CommandArguments.text(value), WriteBuffer.KEEP);
            return Answer.integer(value);
        });
    }
}
