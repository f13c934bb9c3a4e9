package kvstore.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.OptionalInt;
import kvstore.KeyRange;

/**
 * Maps keys to 16,384 hash slots, as Redis Cluster does: by the CRC16 (XMODEM) of the key or of its hash tag. The hash
 * tag is the text between the first <code>{</code> and the next <code>}</code>, if not empty. So
 * <code>{user:1}:name</code> and <code>{user:1}:cart</code> share a slot.
 */
public final class Slots {
    public static final int COUNT = 1 << 14;

    private static final int POLYNOMIAL = 0x1021;

    /** Lookup table for computing the CRC a byte at a time. */
    private static final char[] CRC_OF_BYTE = new char[1 << Byte.SIZE];

    static {
        for (int first = 0; first < CRC_OF_BYTE.length; first++) {
            int crc = first << Byte.SIZE;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                crc = (crc & 0x8000) == 0 ? crc << 1 : (crc << 1) ^ POLYNOMIAL;
            }
            CRC_OF_BYTE[first] = (char) crc;
        }
    }

    private Slots() {}

    public static int of(ByteString key) {
        ByteString hashed = tag(key);
        char crc = 0;
        for (int i = 0; i < hashed.size(); i++) {
            crc = (char) ((crc << Byte.SIZE) ^ CRC_OF_BYTE[(crc >>> Byte.SIZE) ^ (hashed.byteAt(i) & 0xFF)]);
        }
        return crc & (COUNT - 1);
    }

    /**
     * Returns the slot of all keys of a range, or empty if they may be in different slots. A range is in one slot if it
     * has only one key, or lies within a prefix that contains a whole hash tag.
     */
    public static OptionalInt ofRange(KeyRange range) {
        byte[] from = range.from();
        if (from == null) {
            return OptionalInt.empty();
        }
        ByteString first = ByteString.copyFrom(from);
        int close = endOfTag(first);
        boolean oneSlot = range.onlyKey() != null
                || (close >= 0 && range.equals(range.intersection(KeyRange.prefix(Arrays.copyOf(from, close + 1)))));
        return oneSlot ? OptionalInt.of(of(first)) : OptionalInt.empty();
    }

    /** Returns the hash tag, or the whole key if it has none. */
    private static ByteString tag(ByteString key) {
        int close = endOfTag(key);
        return close < 0 ? key : key.substring(indexOf(key, '{', 0) + 1, close);
    }

    /** Returns the position of the brace that closes the hash tag, or -1 if the key has no tag. */
    private static int endOfTag(ByteString key) {
        int open = indexOf(key, '{', 0);
        int close = open < 0 ? -1 : indexOf(key, '}', open);
        return close > open + 1 ? close : -1;
    }

    private static int indexOf(ByteString key, char wanted, int from) {
        for (int i = from; i < key.size(); i++) {
            if (key.byteAt(i) == wanted) {
                return i;
            }
        }
        return -1;
    }

    /** Suggests names with a common hash tag for two keys in different slots. For error messages. */
    public static String suggestion(ByteString first, ByteString second) {
        String shared = sharedWords(withoutBraces(first), withoutBraces(second));
        if (!shared.isEmpty()) {
            return "{" + shared + "}" + withoutBraces(first).substring(shared.length()) + " and {" + shared + "}"
                    + withoutBraces(second).substring(shared.length());
        }
        String tag = text(tag(first));
        return "{" + tag + "}" + rest(first, tag) + " and {" + tag + "}" + rest(second, tag);
    }

    private static String withoutBraces(ByteString key) {
        String own = text(tag(key));
        return text(key).replace("{" + own + "}", own);
    }

    /** Returns the longest common prefix of two different keys that ends at a word boundary in both. */
    private static String sharedWords(String first, String second) {
        int same = Arrays.mismatch(first.toCharArray(), second.toCharArray()); // -1 if they are equal
        int end = 0;
        for (int i = 1; i <= same; i++) {
            end = endsWord(first, i) && endsWord(second, i) ? i : end;
        }
        String shared = first.substring(0, end);
        return shared.contains("{") || shared.contains("}") ? "" : shared;
    }

    private static boolean endsWord(String key, int at) {
        return at == key.length()
                || (!Character.isLetterOrDigit(key.charAt(at)) && Character.isLetterOrDigit(key.charAt(at - 1)));
    }

    private static String rest(ByteString key, String tag) {
        String name = text(key);
        String own = text(tag(key));
        if (!own.equals(name)) {
            return name.replace("{" + own + "}", "");
        }
        return name.startsWith(tag) ? name.substring(tag.length()) : name;
    }

    /** Formats a key for display. */
    public static String text(ByteString key) {
        return key.toString(UTF_8);
    }
}
