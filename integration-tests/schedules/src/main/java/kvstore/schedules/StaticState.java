package kvstore.schedules;

import java.lang.reflect.Field;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** Resets the process-wide state through which one schedule would change the steps of the next. */
final class StaticState {
    private StaticState() {}

    /** @param seed determines the results of {@code ThreadLocalRandom} in new threads; see {@link JdkPatch} */
    static void reset(long seed) throws ReflectiveOperationException {
        ((AtomicLong) field("java.util.concurrent.ThreadLocalRandom", "seeder").get(null)).set(seed);
        var buffers = (AtomicReferenceArray<?>)
                field("kvstore.sorted.ScanBuffers", "KEPT").get(null);
        for (int i = 0; i < buffers.length(); i++) {
            buffers.set(i, null);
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
