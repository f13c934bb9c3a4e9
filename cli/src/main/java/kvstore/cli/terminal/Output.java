package kvstore.cli.terminal;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.io.output.CloseShieldOutputStream;
import org.jspecify.annotations.Nullable;

/** A data output stream, to standard output or a file, that distinguishes a broken pipe from other write failures. */
public final class Output {
    /** The colours that commands print themselves. */
    private static final String COLOUR = "\\e\\[(\\d;)?(0|1|2|[39][0-7])m";

    private static final int GZIP_BUFFER_BYTES = 1 << 16;

    private final OutputStream stream;
    private final String name;

    /** On a terminal, the controls that {@link #print} does not escape. */
    private final @Nullable Pattern allowed;

    /** Wraps standard output. */
    public Output(OutputStream stream) {
        this(stream, "standard output");
    }

    /**
     * Wraps any stream.
     *
     * @param name the destination's name, for error messages
     */
    public Output(OutputStream stream, String name) {
        this(stream, name, null);
    }

    private Output(OutputStream stream, String name, @Nullable Pattern allowed) {
        this.stream = stream;
        this.name = name;
        this.allowed = allowed;
    }

    /** Wraps a command's standard output. On a terminal, control characters in printed text are escaped. */
    public static Output standard(Environment environment) {
        String controls = environment.showsColours() ? Escaping.LAYOUT + "|" + COLOUR : Escaping.LAYOUT;
        return new Output(
                environment.out(), "standard output", environment.terminals().out() ? Pattern.compile(controls) : null);
    }

    public Output print(String text) throws IOException {
        String shown = allowed == null ? text : Escaping.visibleExcept(allowed, text);
        return write(shown.getBytes(StandardCharsets.UTF_8));
    }

    public Output println(String text) throws IOException {
        return print(text).print("\n");
    }

    public Output write(byte[] bytes) throws IOException {
        try {
            stream.write(bytes);
        } catch (IOException e) {
            throw failure(e);
        }
        return this;
    }

    public void flush() throws IOException {
        try {
            stream.flush();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Writes content as one gzip member. */
    public void writeGzip(AtomicFile.Content content) throws IOException {
        OutputStream gzip;
        try {
            gzip = new BufferedOutputStream(
                    new GZIPOutputStream(CloseShieldOutputStream.wrap(stream), GZIP_BUFFER_BYTES), GZIP_BUFFER_BYTES);
        } catch (IOException e) {
            throw failure(e);
        }
        content.writeTo(new Output(gzip, name));
        try {
            gzip.close(); // only after success, because the trailer marks the content as complete
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private IOException failure(IOException e) {
        String message = String.valueOf(e.getMessage());
        return isBrokenPipe(e)
                ? new OutputClosedException(e)
                : new IOException("cannot write to " + name + ": " + message, e);
    }

    /** Java reports no error code, only a translated message, so this breaks another pipe and compares the messages. */
    private static boolean isBrokenPipe(IOException failure) {
        try {
            Pipe pipe = Pipe.open();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                pipe.source().close();
                sink.write(ByteBuffer.allocate(1));
            }
            return false;
        } catch (IOException broken) {
            return broken.getMessage() != null && broken.getMessage().equals(failure.getMessage());
        }
    }
}
