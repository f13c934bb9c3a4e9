package kvstore.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import kvstore.CorruptionException;
import kvstore.UnsupportedFormatException;
import kvstore.codec.Crc32c;
import kvstore.directory.ClockFile;
import kvstore.directory.StoreFile;
import kvstore.fields.FieldSink;
import kvstore.fields.FieldSplitter;
import kvstore.fields.FieldType;
import kvstore.fields.Validity;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import kvstore.io.internal.ProductName;

/**
 * Splits a directory's text files into one field per line for inspection: {@code STORE}, {@code INVENTORY}, {@code
 * CLOCK} and {@code LOCK}.
 */
public final class TextFields {
    /** The prefix of {@code STORE} and {@code INVENTORY}, followed by the engine's name or "inventory". */
    private static final String BEGINNING = ProductName.VALUE + " ";

    private static final String INVENTORY_BEGINNING = BEGINNING + "inventory ";

    private static final String CLOCK_BEGINNING = BEGINNING + "clock ";

    private static final String REPLICATION_BEGINNING = BEGINNING + "replication ";

    /** The prefix of the last line, which holds the checksum of all preceding lines. */
    private static final String CHECKSUM = "crc32c ";

    private static final int PIECE_BYTES = 64 << 10;

    private TextFields() {}

    /** Returns whether the file starts like {@code INVENTORY}. */
    public static boolean isInventory(ReadFile file) throws IOException {
        return begins(file, INVENTORY_BEGINNING);
    }

    /** Returns whether the file starts like {@code STORE}. */
    public static boolean isStore(ReadFile file) throws IOException {
        return begins(file, BEGINNING) && !isInventory(file) && !isClock(file) && !isReplication(file);
    }

    /** Returns whether the file starts like {@code CLOCK}. */
    public static boolean isClock(ReadFile file) throws IOException {
        return begins(file, CLOCK_BEGINNING);
    }

    /** Returns whether the file starts like {@code replication/STATE}. */
    public static boolean isReplication(ReadFile file) throws IOException {
        return begins(file, REPLICATION_BEGINNING);
    }

    /** Like {@link #splitStore}, for {@code replication/STATE}. Only the checksum is validated. */
    public static Validity splitReplication(Path path, ReadFile file, FieldSink sink) throws IOException {
        return splitAnyText(path, file, sink, "what the store is to its copies");
    }

    /** Returns whether the file starts like the manifest of {@code simple-leveled}. */
    public static boolean isSimpleManifest(ReadFile file) throws IOException {
        return begins(file, "simple-leveled tables");
    }

    /** Like {@link #splitReplication}, for the manifest of {@code simple-leveled}. */
    public static Validity splitSimpleManifest(Path path, ReadFile file, FieldSink sink) throws IOException {
        return splitAnyText(path, file, sink, "the level of each table");
    }

    private static Validity splitAnyText(Path path, ReadFile file, FieldSink sink, String summary) throws IOException {
        return splitChecked(file, sink, () -> {
            byte[] bytes = new byte[(int) Math.min(PIECE_BYTES * 4L, file.size())];
            file.read(0, bytes, 0, bytes.length);
            int last = new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf("\n" + CHECKSUM) + 1;
            String expected = CHECKSUM + Crc32c.toString(new Crc32c().of(bytes, 0, last)) + "\n";
            String found = new String(bytes, last, bytes.length - last, StandardCharsets.ISO_8859_1);
            if (!found.equals(expected)) {
                throw new CorruptionException(path, last, expected.strip(), "other bytes");
            }
            return summary;
        });
    }

    /**
     * Splits the {@code STORE} file into fields and passes them to the sink.
     *
     * @param file the open file, which this method does not close
     * @return the validity of an intact file
     * @throws CorruptionException if the file is corrupt, after all fields have been emitted
     */
    public static Validity splitStore(Disk disk, Path path, ReadFile file, FieldSink sink) throws IOException {
        return splitChecked(
                file, sink, () -> "the engine is " + StoreFile.read(disk, path).engine());
    }

    /** Like {@link #splitStore}, for {@code INVENTORY}. */
    public static Validity splitInventory(Disk disk, Path path, ReadFile file, FieldSink sink) throws IOException {
        return splitChecked(file, sink, () -> {
            Inventory inventory = Inventory.readFile(disk, path);
            int tables = inventory.tables().size();
            return "all operations up to " + inventory.lastOperation() + " were durable, and " + tables
                    + (tables == 1 ? " table" : " tables");
        });
    }

    /** Like {@link #splitStore}, for {@code CLOCK}. */
    public static Validity splitClock(Disk disk, Path path, ReadFile file, FieldSink sink) throws IOException {
        return splitChecked(
                file,
                sink,
                () -> "entries with a deadline before "
                        + Instant.ofEpochMilli(ClockFile.read(disk, path).millis()) + " may have expired");
    }

    /** Emits the {@code LOCK} file, which has no checksum, as one field. */
    public static Validity splitLock(ReadFile file, FieldSink sink) throws IOException {
        FieldSplitter splitter = new FieldSplitter(sink);
        splitter.part("lock");
        splitter.field(file.size(), "process", FieldType.TEXT);
        return new Validity(Validity.Kind.NONE, "the process that has the store open, or an empty line");
    }

    /** Parses a file with its regular reader and returns a summary of its contents. */
    @FunctionalInterface
    private interface Content {
        String read() throws IOException;
    }

    private static Validity splitChecked(ReadFile file, FieldSink sink, Content content) throws IOException {
        FieldSplitter splitter = new FieldSplitter(sink);
        try {
            Validity validity = Validity.intact(content.read());
            splitLines(file, splitter, Validity.intact("ok"));
            return validity;
        } catch (CorruptionException e) {
            splitter.damage(e);
            splitLines(file, splitter, Validity.none());
            throw e;
        } catch (UnsupportedFormatException e) {
            splitLines(file, splitter, Validity.intact("ok"));
            throw e;
        }
    }

    private static void splitLines(ReadFile file, FieldSplitter splitter, Validity checksum) throws IOException {
        splitter.part("text");
        long size = file.size();
        while (splitter.position() < size) {
            byte[] piece = new byte[(int) Math.min(PIECE_BYTES, size - splitter.position())];
            file.read(splitter.position(), piece, 0, piece.length);
            boolean last = splitter.position() + piece.length == size;
            splitPiece(piece, last, splitter, checksum);
        }
    }

    /** Emits the complete lines of a buffer. An unterminated remainder at the end of the file also counts as a line. */
    private static void splitPiece(byte[] piece, boolean last, FieldSplitter splitter, Validity checksum)
            throws IOException {
        int from = 0;
        for (int at = 0; at < piece.length; at++) {
            boolean ends = piece[at] == '\n' || (at == piece.length - 1 && (last || from == 0));
            if (ends) {
                splitLine(new String(piece, from, at + 1 - from, StandardCharsets.ISO_8859_1), splitter, checksum);
                from = at + 1;
            }
        }
    }

    private static void splitLine(String line, FieldSplitter splitter, Validity checksum) throws IOException {
        if (line.startsWith(CHECKSUM)) {
            splitter.mark(splitter.position(), checksum);
            splitter.field(line.length(), "checksum", FieldType.TEXT);
        } else if (line.startsWith(BEGINNING)) {
            splitter.field(line.length(), "format", FieldType.TEXT);
        } else {
            int word = line.indexOf(' ');
            boolean known = word > 0 && line.substring(0, word).matches("operation|table|time");
            splitter.field(line.length(), known ? line.substring(0, word) : "line", FieldType.TEXT);
        }
    }

    private static boolean begins(ReadFile file, String text) throws IOException {
        if (file.size() < text.length()) {
            return false;
        }
        byte[] bytes = new byte[text.length()];
        file.read(0, bytes, 0, bytes.length);
        return new String(bytes, StandardCharsets.ISO_8859_1).equals(text);
    }
}
