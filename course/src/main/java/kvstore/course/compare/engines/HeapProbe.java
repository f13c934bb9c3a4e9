package kvstore.course.compare.engines;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.Durability;
import kvstore.StoreOptions;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.process.ChildSession;
import kvstore.bench.report.Json;
import kvstore.bench.store.Subject;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Values;

/** Fills a store in a process with a small heap, until the process runs out of memory or holds more than its heap. */
public final class HeapProbe {
    static final String STORE = "small-heap";
    static final int HEAP_MB = 24;
    static final List<String> JVM_FLAGS = List.of("-Xmx" + HEAP_MB + "m", "-XX:+ExitOnOutOfMemoryError");

    /** The size of the memtable and of the cache. A user would also choose them to fit the heap. */
    private static final long BUFFER_BYTES = 2 << 20;

    private static final long MB = 1_000_000;
    private static final int MAX_MB = 32;

    /** More keys than a map can hold in this heap. Reaching {@link #MAX_MB} with tiny entries would take minutes. */
    private static final long MAX_KEYS = 500_000;

    private final Subject store;
    private final Keys keys;
    private final Values values;
    private final long entryBytes;
    private final byte[] key = new byte[Keys.BYTES];
    private long written;

    private HeapProbe(Subject store, LoadSettings load) {
        this.store = store;
        this.entryBytes = (long) Keys.BYTES + load.valueBytes();
        this.keys = new Keys(Math.ceilDiv(MAX_MB * MB, entryBytes), load.seed());
        this.values = load.plan().values();
    }

    /** Returns the megabytes at which the probe stops. */
    static int limit(LoadSettings load) {
        return (int) Math.min(MAX_MB, MAX_KEYS * (Keys.BYTES + load.valueBytes()) / MB);
    }

    /** Returns the megabytes that the child stored before it ran out of memory, or the {@link #limit}. */
    static int megabytes(ChildJvm child, LoadSettings load) throws IOException {
        int stored = 0;
        try (ChildSession session = new ChildSession(child)) {
            for (; stored < limit(load); stored++) {
                session.request(Integer.toString(stored + 1));
            }
        } catch (IOException e) {
            if (!ChildJvm.OUT_OF_MEMORY.equals(e.getMessage())) {
                throw e;
            }
        }
        return stored;
    }

    /** Entry point of the child process, with the arguments of {@link MeasuredProcess}. A request is a size in MB. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path directory = Path.of(arguments[0]);
        LoadSettings load = Json.read(directory.resolve(MeasuredProcess.LOAD), LoadSettings.class);
        Contender contender = Contender.fromArguments(List.of(arguments).subList(1, arguments.length));
        StoreOptions options = contender
                .options()
                .withDurability(Durability.OS)
                .withMemtableBytes(BUFFER_BYTES)
                .withBlockCacheBytes(Math.min(BUFFER_BYTES, contender.options().blockCacheBytes()));
        HeapProbe probe = new HeapProbe(contender.target().open(directory.resolve(STORE), options), load);
        ChildSession.serve(request -> probe.fillTo(Integer.parseInt(request) * MB));
    }

    /** Also reads an old key, because data that cannot be read is not stored. */
    private void fillTo(long bytes) throws IOException {
        for (; written * entryBytes < bytes; written++) {
            keys.shuffled(written, key);
            store.put(key, values.get(written));
        }
        keys.shuffled(written / 2, key);
        byte[] value = store.get(key);
        if (value == null || !values.isAt(written / 2, value)) {
            throw new IOException("a value was lost while the store was filled in a small heap");
        }
    }
}
