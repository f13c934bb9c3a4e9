package kvstore.course.compare.engines;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Evicts files from Linux's page cache, which needs no privileges. Not thread-safe. */
final class PageCache {
    private static final Path MAPPINGS = Path.of("/proc/self/maps");
    private static final int READ_ONLY = 0;
    private static final int FADV_DONTNEED = 4;
    private static final int MADV_PAGEOUT = 21;
    private static final int PAGE_BYTES = 4_096;

    private final MethodHandle open = function("open", ADDRESS, JAVA_INT);
    private final MethodHandle sync = function("fdatasync", JAVA_INT);
    private final MethodHandle fadvise = function("posix_fadvise", JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
    private final MethodHandle madvise = function("madvise", JAVA_LONG, JAVA_LONG, JAVA_INT);
    private final MethodHandle close = function("close", JAVA_INT);

    private PageCache() {}

    /**
     * Returns the cache if a test file in this directory really leaves it. That fails on other systems, on a RAM disk,
     * and before Linux 5.4.
     */
    static Optional<PageCache> of(Path directory) throws IOException {
        if (!System.getProperty("os.name").equals("Linux")
                || ADDRESS.byteSize() != Long.BYTES
                || !Files.exists(MAPPINGS)) {
            return Optional.empty();
        }
        PageCache cache = new PageCache();
        Path own = Files.createDirectory(directory.resolve("eviction"));
        Path file = Files.write(own.resolve("page"), new byte[PAGE_BYTES]);
        try (FileChannel channel = FileChannel.open(file);
                Arena arena = Arena.ofConfined()) {
            MemorySegment page = channel.map(FileChannel.MapMode.READ_ONLY, 0, PAGE_BYTES, arena);
            page.load();
            cache.evict(own);
            return page.isLoaded() ? Optional.empty() : Optional.of(cache);
        } finally {
            Files.delete(file);
            Files.delete(own);
        }
    }

    /** Evicts all files below a directory, including those that this process has mapped. */
    void evict(Path directory) throws IOException {
        List<Path> files;
        try (Stream<Path> tree = Files.walk(directory)) {
            files = tree.filter(Files::isRegularFile).toList();
        }
        unmapPages(directory.toRealPath());
        for (Path file : files) {
            try (Arena arena = Arena.ofConfined()) {
                int descriptor = call(open, arena.allocateFrom(file.toString()), READ_ONLY);
                if (descriptor >= 0) { // otherwise the store has just deleted the file
                    call(sync, descriptor); // a dirty page would stay
                    call(fadvise, descriptor, 0L, 0L, FADV_DONTNEED);
                    call(close, descriptor);
                }
            }
        }
    }

    /** {@code posix_fadvise} skips mapped pages. Paging out changes no data, even if a mapping has ended meanwhile. */
    private void unmapPages(Path directory) throws IOException {
        for (String mapping :
                new String(Files.readAllBytes(MAPPINGS), UTF_8).lines().toList()) {
            if (mapping.contains(" " + directory + "/")) {
                String[] range = mapping.split("[- ]", 3);
                long start = Long.parseUnsignedLong(range[0], 16);
                call(madvise, start, Long.parseUnsignedLong(range[1], 16) - start, MADV_PAGEOUT);
            }
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, MemoryLayout... parameters) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, parameters));
    }

    private static int call(MethodHandle function, Object... arguments) throws IOException {
        try {
            return (int) function.invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new IOException("cannot call the C library", e);
        }
    }
}
