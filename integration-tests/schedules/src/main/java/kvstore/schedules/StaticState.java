package kvstore.schedules;

import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** Resets the process-wide state through which one schedule would change the steps of the next. */
final class StaticState {
    /** Replaces the weakly referenced pool of scan buffers, so that no garbage collection changes a schedule. */
    private static final AtomicReferenceArray<byte[]> BUFFERS = new AtomicReferenceArray<>(16);

    private StaticState() {}

    /** @param seed determines the results of {@code ThreadLocalRandom} in new threads; see {@link JdkPatch} */
    static void reset(long seed) throws ReflectiveOperationException {
        ((AtomicLong) field("java.util.concurrent.ThreadLocalRandom", "seeder").get(null)).set(seed);
        field("kvstore.sorted.ScanBuffers", "current").set(null, new WeakReference<>(BUFFERS));
        for (int i = 0; i < BUFFERS.length(); i++) {
            BUFFERS.set(i, null);
        }
        for (String arena : List.of("kvstore.memtable.ByteArena", "kvstore.memtable.IntArena")) {
            field("kvstore.memtable.ChunkPool", "free")
                    .set(field(arena, "POOL").get(null), new ConcurrentLinkedDeque<>());
        }
    }

    private static Field field(String owner, String name) throws ReflectiveOperationException {
        Field field = Class.forName(owner).getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
