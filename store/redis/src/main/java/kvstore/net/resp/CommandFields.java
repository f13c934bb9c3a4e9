package kvstore.net.resp;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.codec.Printable;
import kvstore.fields.FieldSink;
import kvstore.fields.FieldSplitter;
import kvstore.fields.FieldType;
import kvstore.fields.Validity;
import kvstore.io.ReadFile;

/** Dissects a capture of RESP client traffic into fields for display, using the server's {@link CommandReader}. */
public final class CommandFields {
    /** Larger than the longest line. */
    private static final int PIECE_BYTES = 2 * CommandReader.MAX_LINE_BYTES;

    private static final int SHOWN_WORDS = 4;
    private static final int SHOWN_BYTES = 24;

    /** The part of a command that one parser step consumed, and its length. */
    private record Piece(CommandReader.Part part, long length) {}

    /** The command that is being read. */
    private static final class Command implements CommandReader.Receiver {
        private final List<Piece> pieces = new ArrayList<>();
        private final StringBuilder shown = new StringBuilder();
        private int words;
        private boolean ended;

        @Override
        public void word(byte[] bytes) {
            words++;
            if (words <= SHOWN_WORDS) {
                int length = Math.min(bytes.length, SHOWN_BYTES);
                shown.append(' ').append(Printable.of(bytes, 0, length)).append(length < bytes.length ? "..." : "");
            } else if (words == SHOWN_WORDS + 1) {
                shown.append(" ...");
            }
        }

        @Override
        public void commandEnds() {
            ended = true;
        }

        void clear() {
            pieces.clear();
            shown.setLength(0);
            words = 0;
            ended = false;
        }
    }

    private final Path path;
    private final ReadFile file;
    private final long size;
    private final FieldSplitter splitter;
    private final Command command = new Command();
    private final CommandReader reader = new CommandReader(Integer.MAX_VALUE, Long.MAX_VALUE, command);
    private long commands;

    /** The offset up to which the file has been parsed. */
    private long end;

    private CommandFields(Path path, ReadFile file, FieldSink sink) throws IOException {
        this.path = path;
        this.file = file;
        this.size = file.size();
        this.splitter = new FieldSplitter(sink);
    }

    /**
     * Dissects a file.
     *
     * @param file an open file, which is left open
     * @return the number of commands, and whether the last one is complete
     * @throws CorruptionException if the file contains a malformed command; thrown after all fields have been emitted
     */
    public static Validity split(Path path, ReadFile file, FieldSink sink) throws IOException {
        return new CommandFields(path, file, sink).split();
    }

    private Validity split() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(PIECE_BYTES);
        long arrived = 0;
        try {
            while (arrived < size) {
                int more = (int) Math.min(bytes.remaining(), size - arrived);
                file.read(arrived, bytes.array(), bytes.position(), more);
                arrived += more;
                bytes.position(bytes.position() + more).flip();
                readAll(bytes, arrived);
                bytes.compact();
            }
        } catch (MalformedCommandException e) {
            splitCommand("command " + (commands + 1));
            splitter.damage(new CorruptionException(path, end, "a command", "an error in it (" + e.getMessage() + ")"));
            splitter.bytesTo(size, "bytes", Validity.none());
            splitter.finish();
        }
        return validity();
    }

    private void readAll(ByteBuffer bytes, long arrived) throws IOException {
        while (bytes.hasRemaining()) {
            CommandReader.Part part = reader.next(bytes);
            if (!reader.step(bytes)) {
                return;
            }
            long begin = end;
            end = arrived - bytes.remaining();
            command.pieces.add(new Piece(part, end - begin));
            if (command.ended) {
                commands++;
                splitCommand("command " + commands + ":" + command.shown);
            }
        }
    }

    private void splitCommand(String title) throws IOException {
        splitter.part(title);
        for (Piece piece : command.pieces) {
            boolean typed = piece.part() == CommandReader.Part.TYPED_LINE;
            splitter.field(piece.length(), piece.part().title(), typed ? FieldType.TEXT : FieldType.LINE);
        }
        command.clear();
    }

    private Validity validity() throws IOException {
        String all = commands + (commands == 1 ? " command" : " commands");
        if (reader.isBetweenCommands() && end == size) {
            if (!command.pieces.isEmpty()) {
                splitCommand("nothing"); // empty lines form no command
            }
            return Validity.intact(all);
        }
        splitCommand("the beginning of a command");
        splitter.field(size - end, "incomplete", FieldType.TEXT);
        return new Validity(Validity.Kind.NONE, all + ", and the beginning of another one: the rest has not arrived");
    }
}
