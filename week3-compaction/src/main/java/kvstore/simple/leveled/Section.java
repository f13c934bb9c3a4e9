package kvstore.simple.leveled;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import kvstore.CorruptionException;
import kvstore.io.AppendFile;
import kvstore.io.ReadFile;
import kvstore.simple.Bytes;

/**
 * The place of some bytes in a file, which are followed by their checksum: {@code [contents][checksum u32]}.
 *
 * @param length the length of the contents, without the checksum
 */
@SuppressWarnings("ByteBufferBackingArray") // the buffers of Bytes wrap whole arrays
record Section(long offset, int length) {
    static final int CHECKSUM_BYTES = Integer.BYTES;

    /** Appends contents and their checksum to a file, and returns their place. */
    static Section append(AppendFile file, byte[] contents) throws IOException {
        Section section = new Section(file.size(), contents.length);
        ByteBuffer out = Bytes.allocate(contents.length + CHECKSUM_BYTES);
        Bytes.append(file, out.put(contents).putInt(Bytes.checksum(contents)).array());
        return section;
    }

    /** Returns the section that fills a range of a file. */
    static Section between(long start, long end) {
        return new Section(start, Math.clamp(end - start - CHECKSUM_BYTES, -1, Integer.MAX_VALUE - CHECKSUM_BYTES));
    }

    /** Returns the contents. Throws {@link CorruptionException} unless they are intact. */
    byte[] read(ReadFile file, Path path) throws IOException {
        if (offset < 0 || length < 0) {
            throw new CorruptionException(path, Math.max(0, offset), "an intact table", "a section outside the file");
        }
        ByteBuffer in = Bytes.wrap(Bytes.read(file, offset, length + CHECKSUM_BYTES));
        byte[] contents = Bytes.take(in, length);
        if (in.getInt() != Bytes.checksum(contents)) {
            throw new CorruptionException(path, offset, "an intact table", "a wrong checksum");
        }
        return contents;
    }
}
