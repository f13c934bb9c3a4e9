package kvstore.suite;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * A file of test output, of which parts can be printed later. It is unbuffered, so that it also explains a JVM that
 * hangs or crashes. Unlike a channel, it stays open if a test interrupts a thread that prints. Thread-safe.
 */
final class OutputLog extends OutputStream {
    static final int MAX_PRINTED_BYTES = 256 << 10;

    /** Lines that report an omitted or repeated check. They always reach the console, where the CI scripts read them. */
    private static final Pattern NOTICE = Pattern.compile("(?m)^(SKIPPED|FORBIDDEN|OVERLOADED): .*");

    private final Path path;
    private final PrintStream console;
    private final OutputStream file;
    private long position;

    OutputLog(Path path, PrintStream console) {
        this.path = path.toAbsolutePath();
        this.console = console;
        try {
            Files.createDirectories(this.path.getParent());
            this.file = new FileOutputStream(path.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void write(int oneByte) throws IOException {
        write(new byte[] {(byte) oneByte});
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        NOTICE.matcher(new String(bytes, offset, length, UTF_8))
                .results()
                .forEach(line -> console.println(line.group()));
        file.write(bytes, offset, length);
        position += length;
    }

    synchronized long position() {
        return position;
    }

    /** Prints the output after a {@link #position}, or its end if it is long. */
    synchronized void printSince(long start, String test) {
        int length = (int) Math.min(position - start, MAX_PRINTED_BYTES);
        if (length == 0) {
            return;
        }
        try (InputStream in = new FileInputStream(path.toFile())) {
            in.skipNBytes(position - length);
            console.println("Output during " + test + ", from the end of " + path + ":");
            console.println(new String(in.readNBytes(length), UTF_8).stripTrailing());
        } catch (IOException e) {
            console.println("Cannot read the output of " + test + ": " + e); // JUnit would log it to this file
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
