package kvstore.simple.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.codec.Printable;

/** A name and its arguments, such as {@code SET fruit fig}. Word 0 is the name. A word may contain any bytes. */
public record Command(List<byte[]> words) {
    public static final int MAX_WORDS = 16;
    public static final int MAX_WORD_BYTES = 64 << 10;

    private static final Set<String> READS = Set.of("PING", "GET", "RANGE", "DBSIZE");

    public Command {
        words = List.copyOf(words);
        if (words.isEmpty()
                || words.size() > MAX_WORDS
                || words.stream().anyMatch(word -> word.length > MAX_WORD_BYTES)) {
            throw new IllegalArgumentException(
                    "a command must have 1 to " + MAX_WORDS + " words of at most " + MAX_WORD_BYTES + " bytes");
        }
    }

    /** Creates a command from byte arrays, and from the text of any other objects. */
    public static Command of(Object... words) {
        return new Command(Stream.of(words)
                .map(word ->
                        word instanceof byte[] bytes ? bytes : word.toString().getBytes(UTF_8))
                .toList());
    }

    /** Returns the name in upper case. */
    public String name() {
        return text(0).toUpperCase(Locale.ROOT);
    }

    /** Returns whether the command is known to change nothing. */
    public boolean isRead() {
        return READS.contains(name());
    }

    public int arguments() {
        return words.size() - 1;
    }

    public void requireArguments(int count) {
        if (arguments() != count) {
            throw new IllegalArgumentException("wrong number of arguments for " + name() + ": expected=" + count);
        }
    }

    public byte[] bytes(int index) {
        if (index > arguments()) {
            throw new IllegalArgumentException("too few arguments for " + name());
        }
        return words.get(index);
    }

    public String text(int index) {
        return new String(bytes(index), UTF_8);
    }

    public long number(int index) {
        return parseNumber(bytes(index));
    }

    /** Returns a word as a number from {@code min} to {@code max}, inclusive. */
    public int number(int index, int min, int max) {
        long number = number(index);
        if (number < min || number > max) {
            throw new IllegalArgumentException("expected a number from " + min + " to " + max + ": found=" + number);
        }
        return (int) number;
    }

    /** Parses a decimal number, or throws an {@link IllegalArgumentException}. */
    public static long parseNumber(byte[] digits) {
        try {
            return Long.parseLong(new String(digits, ISO_8859_1));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("value is not an integer or out of range", e);
        }
    }

    @Override
    public String toString() {
        return words.stream().map(Printable::abbreviated).collect(Collectors.joining(" "));
    }
}
