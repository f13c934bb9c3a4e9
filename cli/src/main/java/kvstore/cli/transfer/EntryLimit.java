package kvstore.cli.transfer;

import kvstore.Limits;
import kvstore.cli.terminal.Escaping;

/** Rejects a line while it is being read, as soon as it is too long for any valid entry. */
final class EntryLimit {
    /** Base64 takes four characters for three bytes; the extra 1 KiB is for member names and whitespace. */
    private static final long MAX_JSON_BYTES = (Limits.MAX_KEY_BYTES + Limits.MAX_VALUE_BYTES) / 3 * 4 + (1 << 10);

    private EntryLimit() {}

    /** Validates the prefix of a JSON line. */
    static void checkJson(byte[] line, int length) {
        require(Escaping.leastBytes(line, 0, length) <= MAX_JSON_BYTES, "an entry", "64 MiB");
    }

    /** Validates the prefix of a line of {@code kv scan}. */
    static void checkTabLine(byte[] line, int length) {
        int tab = TabLine.indexOf('\t', line, length);
        require(Escaping.leastBytes(line, 0, tab) <= Limits.MAX_KEY_BYTES, "a key", "64 KiB, and then a tab");
        require(Escaping.leastBytes(line, tab, length) <= 1L + Limits.MAX_VALUE_BYTES, "a value", "64 MiB");
    }

    private static void require(boolean fits, String what, String most) {
        if (!fits) {
            throw new IllegalArgumentException("the line is too long: " + what + " has at most " + most);
        }
    }
}
