package kvstore.io;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A memory-mapped region of a file that can be unmapped explicitly. {@link MappedMemory} reads and writes it.
 *
 * <p>{@link #unmap} releases the mapping immediately. A plain {@link FileChannel#map} buffer stays mapped until it is
 * garbage collected, and until then a deleted file keeps its disk space.
 *
 * <p>From Java 22 on, a mapping belongs to an arena that can be closed. Earlier versions use {@code sun.misc.Unsafe},
 * which the {@code jdk.unsupported} module exports and later versions warn about. Both are accessed reflectively,
 * because this code is compiled for Java 17. If neither is available, unmapping is left to the garbage collector.
 */
final class Mapping {
    private static final int FIRST_WITH_ARENAS = 22;
    private static final boolean ARENAS = Runtime.version().feature() >= FIRST_WITH_ARENAS;
    private static final @Nullable MethodHandle INVOKE_CLEANER = ARENAS ? null : invokeCleaner();

    /**
     * The maximum number of concurrent mappings. Linux allows 65,530 per process, and the JVM crashes if it cannot
     * create one for itself. Above this limit, callers fall back to system calls.
     */
    private static final int MAX = 50_000;

    private static final AtomicInteger COUNT = new AtomicInteger();

    private final ByteBuffer buffer;
    private final MappedMemory memory;
    private final @Nullable AutoCloseable arena;

    private Mapping(ByteBuffer buffer, @Nullable AutoCloseable arena) {
        this.buffer = buffer;
        this.memory = new MappedMemory(buffer);
        this.arena = arena;
    }

    /** Maps a region of a file. The mapping may be used by any thread, even after the channel is closed. */
    static Mapping of(FileChannel channel, FileChannel.MapMode mode, long position, long size) throws IOException {
        if (COUNT.incrementAndGet() > MAX) {
            COUNT.decrementAndGet();
            throw new IOException("there are " + MAX + " mappings already");
        }
        try {
            return ARENAS
                    ? inArena(channel, mode, position, size)
                    : new Mapping(channel.map(mode, position, size), null);
        } catch (IOException | RuntimeException | Error e) {
            COUNT.decrementAndGet();
            throw e;
        }
    }

    MappedMemory memory() {
        return memory;
    }

    /** Returns whether the page with this byte is in the page cache. */
    boolean isResident(int index) {
        return ((MappedByteBuffer) buffer).slice(index, 1).isLoaded();
    }

    /** Releases the mapping. It must not be accessed afterwards, which before Java 22 would crash the process. */
    void unmap() {
        try {
            if (arena != null) {
                arena.close();
            } else if (INVOKE_CLEANER != null) {
                INVOKE_CLEANER.invoke(buffer);
            }
        } catch (Throwable e) {
            throw new IllegalStateException("cannot unmap: buffer=" + buffer, e);
        }
        COUNT.decrementAndGet();
    }

    /** {@code channel.map(mode, position, size, Arena.ofShared()).asByteBuffer()}. */
    private static Mapping inArena(FileChannel channel, FileChannel.MapMode mode, long position, long size)
            throws IOException {
        try {
            Class<?> arenaClass = Class.forName("java.lang.foreign.Arena");
            Class<?> segmentClass = Class.forName("java.lang.foreign.MemorySegment");
            AutoCloseable arena =
                    (AutoCloseable) arenaClass.getMethod("ofShared").invoke(null);
            MethodHandle map = MethodHandles.lookup()
                    .findVirtual(
                            FileChannel.class,
                            "map",
                            MethodType.methodType(
                                    segmentClass, FileChannel.MapMode.class, long.class, long.class, arenaClass));
            Object segment = map.invokeWithArguments(channel, mode, position, size, arena);
            return new Mapping(
                    (ByteBuffer) segmentClass.getMethod("asByteBuffer").invoke(segment), arena);
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IOException("cannot map a file: " + e, e);
        }
    }

    private static @Nullable MethodHandle invokeCleaner() {
        try {
            Class<?> unsafeClass = Class.forName("sun.misc.Unsafe");
            Field instance = unsafeClass.getDeclaredField("theUnsafe");
            instance.setAccessible(true);
            return MethodHandles.lookup()
                    .findVirtual(unsafeClass, "invokeCleaner", MethodType.methodType(void.class, ByteBuffer.class))
                    .bindTo(instance.get(null));
        } catch (ReflectiveOperationException | RuntimeException e) {
            LoggerFactory.getLogger(Mapping.class)
                    .warn(
                            "cannot unmap files ({}), so deleted tables keep their disk space until a garbage"
                                    + " collection; add the module jdk.unsupported to the application",
                            e.toString());
            return null;
        }
    }
}
