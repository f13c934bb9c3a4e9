package kvstore.cli.terminal;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import kvstore.Limits;
import org.jspecify.annotations.Nullable;

/**
 * Reads lines as raw bytes, without decoding. A line ends at a line feed, which is optional after the last line.
 *
 * <p>A line that does not fit the buffer is collected in a growing array. A {@link Limit} may reject the line before
 * each growth, so an endless line costs little time and memory.
 */
public final class LineInput {
    private static final int BUFFER_BYTES = 1 << 16;

    /** Sized so that ten doublings just fit the largest entry. */
    private static final int FIRST_LONG_LINE_BYTES = ((Limits.MAX_VALUE_BYTES + Limits.MAX_KEY_BYTES) >> 10) + 8;

    private final InputStream in;
    private final Limit limit;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int at;
    private int end;

    /** The index of the buffer's last line feed, or -1. */
    private int lastLineFeed = -1;

    private long linesRead;

    /** Enforces a maximum line length. */
    @FunctionalInterface
    public interface Limit {
        /**
         * Validates the prefix of an incomplete line.
         *
         * @param line the buffer, which may be longer than the prefix
         * @param length the number of bytes read so far
         * @throws IllegalArgumentException if no valid line has this prefix
         */
        void check(byte[] line, int length);
    }

    public LineInput(InputStream in, Limit limit) {
        this.in = in;
        this.limit = limit;
    }

    /** The next line without its line feed, or {@code null} at the end. */
    public byte @Nullable [] next() throws IOException {
        linesRead++; // before reading, so that a read error reports the new line
        if (at == end && !fill()) {
            linesRead--;
            return null;
        }
        int start = at;
        int stop = endOfPart();
        if (stop == end) {
            return longLine();
        }
        at = stop + 1;
        return Arrays.copyOfRange(buffer, start, stop);
    }

    private byte[] longLine() throws IOException {
        byte[] line = new byte[FIRST_LONG_LINE_BYTES];
        int length = 0;
        boolean ended = false;
        while (!ended && (at < end || fill())) {
            if (length == line.length) {
                limit.check(line, length);
                line = Arrays.copyOf(line, 2 * length);
            }
            int stop = endOfPart();
            int count = Math.min(stop - at, line.length - length);
            System.arraycopy(buffer, at, line, length, count);
            length += count;
            at += count;
            ended = at == stop && stop < end;
        }
        at += ended ? 1 : 0;
        return Arrays.copyOf(line, length);
    }

    /** Returns the index of the next line feed, or the end of the buffered data. */
    private int endOfPart() {
        int stop = at;
        while (stop < end && buffer[stop] != '\n') {
            stop++;
        }
        return stop;
    }

    private boolean fill() throws IOException {
        at = 0;
        end = Math.max(0, in.read(buffer));
        lastLineFeed = end - 1;
        while (lastLineFeed >= 0 && buffer[lastLineFeed] != '\n') {
            lastLineFeed--;
        }
        return end > 0;
    }

    /** Returns whether reading the next line may block. Input that has arrived may be only a part of a line. */
    public boolean mayWait() {
        return at > lastLineFeed;
    }

    /** Returns whether input has arrived after the last line that was read. */
    public boolean hasUnreadInput() throws IOException {
        return at < end || in.available() > 0;
    }

    /** The number of the line that {@link #next} returned last, counted from 1. */
    public long lineNumber() {
        return linesRead;
    }
}
