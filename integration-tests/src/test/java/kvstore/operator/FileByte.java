package kvstore.operator;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import kvstore.corruption.NodeFile;

/** One byte of a table or a log segment. The file stays open, so that no new file gets its inode. */
final class FileByte implements Closeable {
    // The footer of a table; see TableFormat.
    private static final int FOOTER_BYTES = 48;
    private static final int INDEX_OFFSET = 8;
    private static final int PROPERTIES_OFFSET = 16;

    private final Path file;
    private final long inode;
    private final long offset;
    private final FileChannel channel;

    private FileByte(Path file, long offset) throws IOException {
        this.file = file;
        this.offset = offset;
        inode = inodeOf(file);
        channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /**
     * Finds the first file that contains a marker, and returns a random byte of that file's index or footer, or else of
     * the marker's first occurrence.
     */
    static Optional<FileByte> find(List<Path> files, String marker, Combination.Place place, Random random)
            throws IOException {
        for (Path file : files) {
            try {
                byte[] bytes = Files.readAllBytes(file);
                int at = new String(bytes, ISO_8859_1).indexOf(marker);
                if (at >= 0) {
                    int footer = bytes.length - FOOTER_BYTES;
                    ByteBuffer table = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
                    long offset = switch (place) {
                        case INDEX ->
                            random.nextLong(
                                    table.getLong(footer + INDEX_OFFSET), table.getLong(footer + PROPERTIES_OFFSET));
                        case FOOTER -> footer + random.nextLong(FOOTER_BYTES);
                        case DATA, TTL_INDEX, LOG -> at + random.nextLong(marker.length());
                    };
                    return Optional.of(new FileByte(file, offset));
                }
            } catch (NoSuchFileException deletedByTheNode) {
                // The marker is then in a newer file.
            }
        }
        return Optional.empty();
    }

    private static long inodeOf(Path file) throws IOException {
        return (Long) Files.getAttribute(file, "unix:ino");
    }

    long inode() {
        return inode;
    }

    long offset() {
        return offset;
    }

    void flip(Random random) throws IOException {
        ByteBuffer one = ByteBuffer.allocate(1);
        channel.read(one, offset);
        one.put(0, (byte) (one.get(0) ^ (1 << random.nextInt(Byte.SIZE))));
        channel.write(one.rewind(), offset);
    }

    /** Returns whether a store or a log of the node still has this file, under any name. */
    boolean isUsedIn(Path node) throws IOException {
        for (NodeFile kind : List.of(NodeFile.TABLE, NodeFile.OPEN_SEGMENT, NodeFile.CLOSED_SEGMENT)) {
            for (Path each : kind.in(node)) {
                try {
                    if (inodeOf(each) == inode) {
                        return true;
                    }
                } catch (NoSuchFileException deletedByTheNode) {
                    // A deleted name no longer counts.
                }
            }
        }
        return false;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    @Override
    public String toString() {
        return "offset " + offset + " of " + file;
    }
}
