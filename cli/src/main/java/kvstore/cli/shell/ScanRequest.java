package kvstore.cli.shell;

import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Reader;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/** The parsed arguments of {@code SCAN}: a prefix or two bounds, a limit and a direction. */
record ScanRequest(KeyRange range, OptionalLong limit, boolean reverse) {
    static final String USAGE = "SCAN [prefix] [FROM <key>] [TO <key>] [LIMIT <n>] [REVERSE]";

    static final List<String> WORDS = List.of("FROM", "TO", "LIMIT", "REVERSE");

    static ScanRequest of(Arguments arguments) {
        byte @Nullable [] prefix = null;
        byte @Nullable [] from = null;
        byte @Nullable [] to = null;
        OptionalLong limit = OptionalLong.empty();
        boolean reverse = false;
        Iterator<Arguments> rest = arguments.each().iterator();
        for (boolean first = true; rest.hasNext(); first = false) {
            Arguments word = rest.next();
            String text = word.text();
            switch (text.toUpperCase(Locale.ROOT)) {
                case "FROM" -> from = following(text, rest).key();
                case "TO" -> to = following(text, rest).key();
                case "LIMIT" ->
                    limit = OptionalLong.of(number(following(text, rest).text(), USAGE));
                case "REVERSE" -> reverse = true;
                default -> {
                    if (!first) {
                        throw new IllegalArgumentException("'" + text + "' is not valid here: " + USAGE);
                    }
                    prefix = word.key();
                }
            }
        }
        if (prefix != null && (from != null || to != null)) {
            throw new IllegalArgumentException("a prefix and FROM or TO are mutually exclusive: " + USAGE);
        }
        return new ScanRequest(prefix == null ? between(from, to) : KeyRange.prefix(prefix), limit, reverse);
    }

    Cursor open(Reader reader, @Nullable Trace trace) throws IOException {
        return reverse ? reader.scanReverse(range, trace) : reader.scan(range, trace);
    }

    /** Returns the request for the remainder of the range after the given key. */
    ScanRequest after(byte[] key) {
        KeyRange rest = reverse
                ? KeyRange.of(range.from(), key)
                : KeyRange.of(Arrays.copyOf(key, key.length + 1), range.to()); // the key's immediate successor
        return new ScanRequest(rest, limit, reverse);
    }

    ScanRequest withLimit(long entries) {
        return new ScanRequest(range, OptionalLong.of(entries), reverse);
    }

    private static KeyRange between(byte @Nullable [] from, byte @Nullable [] to) {
        try {
            return KeyRange.of(from, to);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("FROM comes after TO, so the range is empty", e);
        }
    }

    private static Arguments following(String word, Iterator<Arguments> rest) {
        if (!rest.hasNext()) {
            throw new IllegalArgumentException("missing argument after " + word + ": " + USAGE);
        }
        return rest.next();
    }

    static long number(String word, String usage) {
        if (!word.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException("'" + word + "' is not a number of entries: " + usage);
        }
        return Long.parseLong(word);
    }
}
