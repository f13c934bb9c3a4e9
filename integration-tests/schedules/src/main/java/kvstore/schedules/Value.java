package kvstore.schedules;

import java.nio.ByteBuffer;

/**
 * A value that identifies its write.
 *
 * @param deadline the last tick of the {@link TickClock} at which the value is live
 */
record Value(int id, int deadline) {
    /** Later than every tick of a trial. */
    static final int NEVER = 1000;

    static Value decode(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new Value(buffer.getInt(), buffer.getInt());
    }

    /** @param large whether to pad the value so that it fills a memtable */
    byte[] encode(boolean large) {
        return ByteBuffer.allocate(large ? Trial.MEMTABLE_BYTES : 2 * Integer.BYTES)
                .putInt(id)
                .putInt(deadline)
                .array();
    }

    @Override
    public String toString() {
        return "v" + id + (deadline == NEVER ? "" : " until tick " + deadline);
    }
}
