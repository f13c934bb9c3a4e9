package kvstore.net.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import java.util.Locale;

/** Parsing and formatting of single command arguments. */
final class CommandArguments {
    private static final int LONGEST_INTEGER = 20;

    /** Longer than any command or option name. Bounds the conversion of a word, which may be 64 MiB. */
    private static final int LONGEST_NAME = 128;

    private CommandArguments() {}

    /** Lowercases a command or option name, which is case-insensitive. */
    static String lower(ByteString word) {
        return word.substring(0, Math.min(word.size(), LONGEST_NAME))
                .toString(ISO_8859_1)
                .toLowerCase(Locale.ROOT);
    }

    /**
     * Parses a 64-bit integer as Redis does: no plus sign, leading zeros or whitespace.
     *
     * @throws CommandException if the word is not such an integer
     */
    static long integer(ByteString word) {
        int length = word.size();
        if (length == 0 || length > LONGEST_INTEGER) {
            throw CommandException.notAnInteger();
        }
        boolean negative = word.byteAt(0) == '-';
        int first = negative ? 1 : 0;
        if (first == length || (word.byteAt(first) == '0' && length > 1)) {
            throw CommandException.notAnInteger();
        }
        // Accumulate as a negative number, because the negative range is larger by one.
        long value = 0;
        for (int i = first; i < length; i++) {
            int digit = word.byteAt(i) - '0';
            if (digit < 0 || digit > 9 || value < (Long.MIN_VALUE + digit) / 10) {
                throw CommandException.notAnInteger();
            }
            value = 10 * value - digit;
        }
        if (!negative && value == Long.MIN_VALUE) {
            throw CommandException.notAnInteger();
        }
        return negative ? value : -value;
    }

    /** Like {@link #integer}, for 32 bits. */
    static int smallInteger(ByteString word) {
        long value = integer(word);
        if (value != (int) value) {
            throw new CommandException(
                    "ERR value is out of range, value must between " + Integer.MIN_VALUE + " and " + Integer.MAX_VALUE);
        }
        return (int) value;
    }

    /**
     * Validates a database index. Only database 0 exists.
     *
     * @throws CommandException if the word is anything else
     */
    static void checkDatabase(ByteString word) {
        if (smallInteger(word) != 0) {
            throw new CommandException("ERR DB index is out of range");
        }
    }

    static ByteString text(long value) {
        return ByteString.copyFrom(Long.toString(value), ISO_8859_1);
    }
}
