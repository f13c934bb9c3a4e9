package kvstore.net.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Generates random commands, valid and invalid, to which a single-node store replies as Redis does. */
final class RandomCommands {
    private static final String[] KEYS = {"a", "b", "c", "user:1", "user:2", "with\r\nlines", "\u0000\u00ff"};
    private static final String[] NUMBERS = {
        "0",
        "1",
        "-1",
        "10",
        "9223372036854775807",
        "-9223372036854775808",
        "9223372036854775808",
        "1.5",
        "+1",
        "01",
        "x",
        "",
        " 1"
    };
    private static final String[] OVER = {"0", "-1", "x", "-9223372036854775808"};
    private static final String[] OFFSETS = {"0", "1", "3", "25", "-1", "-2", "-5", "-4000", "x"};

    /** Sums of these are exact in binary too, so the precision of Redis' {@code long double} does not matter. */
    private static final String[] FLOATS = {
        "0",
        "-0",
        "1",
        "0.5",
        "-.25",
        "+3.",
        "1.5e2",
        "-125E-3",
        "0e-99999",
        "1e5000",
        "1e-5000",
        "1e",
        "nan",
        "-Infinity",
        " 1",
        "1 ",
        ""
    };

    private static final String[] OPTIONS = {"NX", "xx", "GET", "KEEPTTL", "EX", "0", "nonsense"};
    private static final String[] SHAPES = {
        "GET K",
        "GET K",
        "GET K",
        "SET K V",
        "SET K V",
        "SET K N",
        "SET K V O",
        "SET K V O O",
        "SETNX K V",
        "GETSET K V",
        "GETDEL K",
        "GETEX K",
        "GETEX K O",
        "GETEX K PERSIST",
        "MGET K K K",
        "MSET K V K N",
        "MSET K V K",
        "DEL K",
        "DEL K K K",
        "UNLINK K K",
        "EXISTS K K K",
        "TOUCH K K",
        "STRLEN K",
        "APPEND K V",
        "INCR K",
        "INCR K",
        "DECR K",
        "INCRBY K N",
        "DECRBY K N",
        "MSETNX K V K N",
        "MSETNX K V",
        "MSETNX K V K",
        "GETRANGE K I I",
        "GETRANGE K N N",
        "SETRANGE K I V",
        "SETRANGE K I N",
        "SETRANGE K P V",
        "INCRBYFLOAT float F",
        "INCRBYFLOAT K inf",
        "RENAME K K",
        "RENAMENX K K",
        "COPY K K",
        "COPY K K replace",
        "COPY K K DB P",
        "COPY K K O",
        "EXPIRETIME K",
        "PEXPIRETIME K",
        "EXPIREAT K P",
        "PEXPIREAT K P",
        "FLUSHDB O",
        "TIME K",
        "TYPE K",
        "TTL K",
        "PTTL K",
        "PERSIST K",
        "EXPIRE K P",
        "PEXPIRE K P",
        "EXPIRE K P O",
        "SETEX K P V",
        "SET K V EX P",
        "PING",
        "PING V",
        "ECHO V",
        "DBSIZE",
        "SELECT P",
        "NOTHING V K",
        "get",
        "set K",
        "CLIENT nonsense",
        "CONFIG GET save",
        "CONFIG GET none*"
    };

    private final Random random;
    private int values;

    RandomCommands(Random random) {
        this.random = random;
    }

    List<String> next() {
        List<String> words = new ArrayList<>();
        for (String part : one(SHAPES).split(" ", -1)) {
            words.add(
                    switch (part) {
                        case "K" -> key();
                        case "V" -> value();
                        case "N" -> one(NUMBERS);
                        case "I" -> one(OFFSETS);
                        case "F" -> one(FLOATS);
                        case "P" -> one(OVER);
                        case "O" -> one(OPTIONS);
                        default -> part;
                    });
        }
        return words;
    }

    /** Returns a unique value, so a key never returns to an earlier state. */
    String value() {
        return "v".repeat(random.nextInt(10) == 0 ? random.nextInt(3_000) : random.nextInt(20)) + "\r\n" + values++;
    }

    String key() {
        return one(KEYS);
    }

    private String one(String[] choices) {
        return choices[random.nextInt(choices.length)];
    }
}
