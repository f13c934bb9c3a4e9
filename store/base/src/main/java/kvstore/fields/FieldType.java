package kvstore.fields;

import java.nio.charset.StandardCharsets;
import kvstore.codec.Crc32c;
import kvstore.codec.LittleEndian;
import kvstore.codec.Printable;
import kvstore.codec.Varint;

/** How the bytes of a field are decoded. Numbers are unsigned and little-endian. */
public enum FieldType {
    U8(1),
    U32(Integer.BYTES),
    U64(Long.BYTES),

    /** A magic number of four letters. */
    MAGIC(Integer.BYTES),

    /** A CRC32C. */
    CHECKSUM(Integer.BYTES),

    /** A {@link Varint}. */
    VARINT(0),

    /** A key, a value, or a line of text. */
    TEXT(0),

    /** Text followed by a two-byte line terminator, which is not displayed. */
    LINE(0),

    /** Opaque bytes, such as compressed data, filter bits or unparseable data. */
    BYTES(0),

    /** Unused preallocated space. */
    ZEROS(0);

    /** The maximum number of bytes that {@link #show} needs from a field. */
    public static final int SHOWN_BYTES = 64;

    private final int width;

    FieldType(int width) {
        this.width = width;
    }

    /** Returns the size of the type in bytes, or 0 if it is variable. */
    public int width() {
        return width;
    }

    /**
     * Formats the value of a field.
     *
     * @param bytes the whole field, or its first {@link #SHOWN_BYTES} bytes
     * @param length the full length of the field
     */
    public String show(byte[] bytes, long length) {
        if (length < width) {
            return length + " of " + width + " bytes";
        }
        return switch (this) {
            case U8 -> Integer.toString(bytes[0] & 0xFF);
            case U32 -> Integer.toUnsignedString(LittleEndian.getInt(bytes, 0));
            case U64 -> Long.toUnsignedString(LittleEndian.getLong(bytes, 0));
            case MAGIC -> Crc32c.toString(LittleEndian.getInt(bytes, 0)) + " " + Printable.of(bytes, 0, width);
            case CHECKSUM -> Crc32c.toString(LittleEndian.getInt(bytes, 0));
            case VARINT -> varint(bytes, (int) Math.min(bytes.length, length));
            case TEXT -> text(bytes, length);
            case LINE -> text(bytes, Math.max(0, length - 2));
            case BYTES -> length + (length == 1 ? " byte" : " bytes");
            case ZEROS -> length + " zeros";
        };
    }

    private static String varint(byte[] bytes, int end) {
        int value = Varint.get(bytes, 0, end);
        return value < 0 ? "no number" : Integer.toString(value);
    }

    private static String text(byte[] bytes, long length) {
        int shown = (int) Math.min(bytes.length, length);
        if (shown == length) {
            return Printable.of(bytes, 0, shown);
        }
        int whole = wholeCharacters(bytes, shown);
        return Printable.of(bytes, 0, whole) + "... (" + length + " bytes)";
    }

    /** Returns the length at which text can be truncated without splitting a UTF-8 character. */
    private static int wholeCharacters(byte[] bytes, int length) {
        int start = length;
        while (start > 0 && length - start < 3 && (bytes[start - 1] & 0xC0) == 0x80) {
            start--;
        }
        boolean cut = start > 0
                && (bytes[start - 1] & 0xC0) == 0xC0
                && new String(bytes, start - 1, length - start + 1, StandardCharsets.UTF_8).indexOf('\uFFFD') >= 0;
        return cut ? start - 1 : length;
    }
}
