package kvstore.net.watches;

import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import kvstore.net.v1.Write;

/** An append-only byte array of consecutive serialized revisions. */
final class RevisionArray {
    /** Leaves room for the array's header. Otherwise G1 would take two regions of 1 MiB for it. */
    private static final int TYPICAL_BYTES = (1 << 20) - 32;

    private final byte[] bytes;
    private final long first;

    /** The end offset of each revision. For an expiry, the offset is stored as its bitwise complement. */
    private int[] ends = new int[1 << 8];

    private int count;
    private int used;
    private long lastMillis;

    private RevisionArray(long first, int capacity) {
        this.first = first;
        this.bytes = new byte[capacity];
    }

    /** Creates an array that starts with this change, enlarged if necessary to fit it. */
    static RevisionArray beginningWith(RecentChanges.Made made, long clockMillis) {
        RevisionArray array = new RevisionArray(made.revision(), Math.max(TYPICAL_BYTES, size(made)));
        array.add(made, clockMillis);
        return array;
    }

    private static int size(RecentChanges.Made made) {
        Write write = made.write();
        return write == null ? made.expired().size() : write.getSerializedSize();
    }

    /** Appends the next revision. Returns false if it does not fit. */
    boolean add(RecentChanges.Made made, long clockMillis) {
        int size = size(made);
        if (size > bytes.length - used) {
            return false;
        }
        Write write = made.write();
        if (write == null) {
            made.expired().copyTo(bytes, used);
        } else {
            copy(write, size);
        }
        if (count == ends.length) {
            ends = Arrays.copyOf(ends, 2 * count);
        }
        used += size;
        ends[count++] = write == null ? ~used : used;
        lastMillis = clockMillis;
        return true;
    }

    private void copy(Write write, int size) {
        try {
            write.writeTo(CodedOutputStream.newInstance(bytes, used, size));
        } catch (IOException e) {
            throw new UncheckedIOException(e); // writing to an array cannot fail
        }
    }

    boolean has(long revision) {
        return revision >= first && revision < first + count;
    }

    long last() {
        return first + count - 1;
    }

    Revision get(long revision) {
        int index = (int) (revision - first);
        int end = ends[index];
        int from = index == 0 ? 0 : position(ends[index - 1]);
        return new Revision(revision, end < 0, bytes, from, position(end) - from);
    }

    private static int position(int end) {
        return end < 0 ? ~end : end;
    }

    int capacityBytes() {
        return bytes.length;
    }

    /** The time of the last append, by the shard's clock. */
    long lastMillis() {
        return lastMillis;
    }
}
