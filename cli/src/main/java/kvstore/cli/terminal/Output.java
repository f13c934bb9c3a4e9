package kvstore.cli.terminal;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;

/** A data output stream, to standard output or a file, that distinguishes a broken pipe from other write failures. */
public final class Output {
    private final OutputStream stream;
    private final String name;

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
        this.stream = stream;
        this.name = name;
    }

    public Output print(String text) throws IOException {
        return write(text.getBytes(StandardCharsets.UTF_8));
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
