package kvstore.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/** A fault of selected system calls on one of the {@link Machines}. It applies until it is closed. */
final class DiskRule implements AutoCloseable {
    // The layout of struct rule.
    static final int BYTES = 128;
    private static final int ID = 0;
    private static final int CALL = 8;
    private static final int EFFECT = 16;
    private static final int INODE = 24;
    private static final int OFFSET = 32;
    private static final int HITS = 40;
    private static final int PATTERN = 48;

    private static final AtomicLong IDS = new AtomicLong();

    private final ByteBuffer shared;
    private boolean isClosed;
    private boolean wasHit;

    /** The constants of {@code machine.c}, in the same order. */
    enum Call {
        READ,
        WRITE,
        FSYNC,
        MKDIR
    }

    /** The constants of {@code machine.c}, in the same order. */
    enum Effect {
        /** Only records the call. */
        COUNT,
        FAIL_ONCE,
        FAIL,
        HANG
    }

    @SuppressWarnings("EnumOrdinal") // the C enums have the same order
    private DiskRule(ByteBuffer shared, Call call, Effect effect) {
        this.shared = shared;
        shared.putLong(CALL, call.ordinal()).putLong(EFFECT, effect.ordinal()).putLong(HITS, 0);
        VarHandle.fullFence(); // the ID publishes the other fields
        shared.putLong(ID, IDS.incrementAndGet());
    }

    static boolean isUnused(ByteBuffer shared) {
        return shared.getLong(ID) == 0;
    }

    static DiskRule onCalls(ByteBuffer shared, Call call, String pattern, Effect effect) {
        return new DiskRule(shared.put(PATTERN, (pattern + "\0").getBytes(UTF_8)), call, effect);
    }

    static DiskRule onReads(ByteBuffer shared, FileByte place, Effect effect) {
        return new DiskRule(shared.putLong(INODE, place.inode()).putLong(OFFSET, place.offset()), Call.READ, effect);
    }

    /** Returns whether a call has matched this rule. */
    boolean wasHit() {
        wasHit |= !isClosed && shared.getLong(HITS) > 0;
        return wasHit;
    }

    /** Ends the fault, and resumes the hung calls. */
    @Override
    public void close() {
        if (!isClosed) {
            wasHit = wasHit();
            isClosed = true;
            shared.putLong(ID, 0);
        }
    }
}
