package kvstore.own;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.zip.CRC32;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import kvstore.simple.KeyValue;

/** Big-endian frames, {@code [length][contents][CRC32]}, written in three appends, and lists of entries. */
public final class Frames {
    private Frames() {}

    public static void append(AppendFile file, byte[] contents) throws IOException {
        file.append(ByteBuffer.allocate(4).putInt(contents.length).array(), 0, 4);
        file.append(contents, 0, contents.length);
        file.append(ByteBuffer.allocate(4).putInt(checksum(ByteBuffer.wrap(contents))).array(), 0, 4);
    }

    /** Returns the contents of the next frame, or null without advancing if it is bad. */
    public static ByteBuffer next(ByteBuffer in) {
        int length = in.remaining() < 8 ? -1 : in.getInt(in.position());
        if (length < 0 || length > in.remaining() - 8) {
            return null;
        }
        ByteBuffer contents = in.slice(in.position() + 4, length);
        if (in.getInt(in.position() + 4 + length) != checksum(contents.duplicate())) {
            return null;
        }
        in.position(in.position() + 8 + length);
        return contents;
    }

    private static int checksum(ByteBuffer contents) {
        CRC32 crc = new CRC32();
        crc.update(contents);
        return ~(int) crc.getValue(); // so that zeros are not an empty frame
    }

    public static ByteBuffer readFile(Disk disk, Path path) throws IOException {
        return read(disk, path, 0, (int) disk.size(path));
    }

    public static ByteBuffer read(Disk disk, Path path, long offset, int length) throws IOException {
        byte[] bytes = new byte[length];
        try (ReadFile file = disk.openRead(path)) {
            file.read(offset, bytes, 0, length);
        }
        return ByteBuffer.wrap(bytes);
    }

    public static byte[] encode(Collection<KeyValue> entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (KeyValue entry : entries) {
            out.writeInt(entry.key().length);
            out.writeInt(entry.isTombstone() ? -1 : entry.value().length);
            out.write(entry.key());
            out.write(entry.isTombstone() ? new byte[0] : entry.value());
        }
        return bytes.toByteArray();
    }

    public static List<KeyValue> decode(ByteBuffer in) {
        List<KeyValue> entries = new ArrayList<>();
        while (in.hasRemaining()) {
            byte[] key = new byte[in.getInt()];
            int length = in.getInt();
            byte[] value = new byte[Math.max(0, length)];
            in.get(key).get(value);
            entries.add(new KeyValue(key, length < 0 ? null : value));
        }
        return entries;
    }
}
