package kvstore.fork;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.util.List;

/** A ring buffer with the end of a test's output, so that printing in an infinite loop is harmless. Thread-safe. */
final class OutputTail extends OutputStream {
    private static final int MAX_LINES = 20;

    private final byte[] ring = new byte[8 << 10];
    private long written;

    @Override
    public synchronized void write(int value) {
        ring[(int) (written++ % ring.length)] = (byte) value;
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        for (int i = 0; i < length; i++) {
            write(bytes[offset + i]);
        }
    }

    synchronized void clear() {
        written = 0;
    }

    /** Returns the last lines, without SLF4J's notice that the tests have no logger. */
    synchronized String text() {
        byte[] kept = new byte[(int) Math.min(written, ring.length)];
        for (int i = 0; i < kept.length; i++) {
            kept[i] = ring[(int) ((written - kept.length + i) % ring.length)];
        }
        List<String> lines = new String(kept, UTF_8)
                .lines()
                .filter(line -> !line.startsWith("SLF4J"))
                .toList();
        int first = Math.max(0, lines.size() - MAX_LINES);
        return (first > 0 || written > ring.length ? "[earlier output omitted]\n" : "")
                + String.join("\n", lines.subList(first, lines.size()));
    }
}
