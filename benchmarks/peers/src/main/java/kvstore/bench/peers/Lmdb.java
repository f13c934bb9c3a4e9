package kvstore.bench.peers;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import kvstore.base.FileTree;
import kvstore.bench.store.Subject;
import kvstore.bench.store.SubjectProvider;
import org.jspecify.annotations.Nullable;
import org.lmdbjava.ByteBufferProxy;
import org.lmdbjava.Cursor;
import org.lmdbjava.Dbi;
import org.lmdbjava.DbiFlags;
import org.lmdbjava.Env;
import org.lmdbjava.EnvFlags;
import org.lmdbjava.GetOp;
import org.lmdbjava.Meta;
import org.lmdbjava.SeekOp;
import org.lmdbjava.Txn;

/**
 * Benchmark adapter for LMDB through lmdbjava, tuned for speed: each thread reuses its buffers and its read
 * transaction.
 */
public final class Lmdb implements SubjectProvider {
    private static final long MAP_BYTES = 16L << 30;
    private static final int MAX_READERS = 256;
    private static final EnvFlags[] FORCED = {};
    private static final EnvFlags[] UNFORCED = {EnvFlags.MDB_NOSYNC, EnvFlags.MDB_WRITEMAP};

    @Override
    public String name() {
        return "lmdb";
    }

    @Override
    public String version() {
        return "lmdbjava 0.10.0";
    }

    @Override
    public String note() {
        return "One transaction for each write. It has no log: without forcing (MDB_NOSYNC and MDB_WRITEMAP, which is faster"
                + " than without, and with which a stray write of the program may ruin the file) a power cut may ruin the"
                + " whole file; it has no memtable and no cache but the operating system's. Threads keep their direct"
                + " buffers, and renew their transaction for reading instead of beginning another.";
    }

    @Override
    public List<String> jvmArguments() {
        return List.of("--add-opens=java.base/java.nio=ALL-UNNAMED", "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED");
    }

    @Override
    public void loadLibraries() {
        Meta.version();
    }

    @Override
    public Subject open(Path directory, Settings settings) {
        Env<ByteBuffer> environment = Env.builder(ByteBufferProxy.PROXY_OPTIMAL)
                .mapSize(MAP_BYTES)
                .maxReaders(MAX_READERS)
                .maxDbs(1)
                .flags(settings.sync() ? FORCED : UNFORCED)
                .open(directory);
        Dbi<ByteBuffer> entries = environment
                .dbiBuilder()
                .name("entries")
                .defaultComparator()
                .flags(DbiFlags.MDB_CREATE)
                .open();
        return new Opened(environment, entries, !settings.sync());
    }

    /** Per-thread buffers and read transaction. */
    private static final class Own {
        private static final int FIRST_VALUE_BYTES = 4 << 10;

        private final ByteBuffer key;
        private ByteBuffer value = ByteBuffer.allocateDirect(FIRST_VALUE_BYTES);
        private @Nullable Txn<ByteBuffer> reading;

        Own(int maxKeyBytes) {
            key = ByteBuffer.allocateDirect(maxKeyBytes);
        }

        ByteBuffer key(byte[] bytes) {
            return key.clear().put(bytes).flip();
        }

        ByteBuffer value(byte[] bytes) {
            if (value.capacity() < bytes.length) {
                value = ByteBuffer.allocateDirect(bytes.length);
            }
            return value.clear().put(bytes).flip();
        }

        /** Begins or renews the read transaction. The caller must reset it, not close it. */
        Txn<ByteBuffer> begin(Env<ByteBuffer> environment) {
            if (reading == null) {
                reading = environment.txnRead();
            } else {
                reading.renew();
            }
            return reading;
        }

        void close() {
            if (reading != null) {
                reading.close();
            }
        }
    }

    private static final class Opened implements Subject {
        private final Env<ByteBuffer> environment;
        private final Dbi<ByteBuffer> entries;
        private final boolean mapped;
        private final Queue<Own> owns = new ConcurrentLinkedQueue<>();
        private final ThreadLocal<Own> own;

        Opened(Env<ByteBuffer> environment, Dbi<ByteBuffer> entries, boolean mapped) {
            this.environment = environment;
            this.entries = entries;
            this.mapped = mapped;
            this.own = ThreadLocal.withInitial(() -> {
                Own made = new Own(environment.maxKeySize());
                owns.add(made);
                return made;
            });
        }

        @Override
        public void put(byte[] key, byte[] value) {
            Own mine = own.get();
            entries.put(mine.key(key), mine.value(value));
        }

        @Override
        public void delete(byte[] key) {
            entries.delete(own.get().key(key));
        }

        @Override
        public byte @Nullable [] get(byte[] key) {
            Own mine = own.get();
            Txn<ByteBuffer> reading = mine.begin(environment);
            try {
                ByteBuffer value = entries.get(reading, mine.key(key));
                return value == null ? null : copy(value);
            } finally {
                reading.reset();
            }
        }

        @Override
        public long scan(byte @Nullable [] from, long limit, EntryConsumer consumer) {
            Own mine = own.get();
            Txn<ByteBuffer> reading = mine.begin(environment);
            long found = 0;
            try (Cursor<ByteBuffer> cursor = entries.openCursor(reading)) {
                boolean there = from == null ? cursor.first() : cursor.get(mine.key(from), GetOp.MDB_SET_RANGE);
                while (found < limit && there) {
                    consumer.accept(copy(requireNonNull(cursor.key())), copy(requireNonNull(cursor.val())));
                    found++;
                    there = cursor.seek(SeekOp.MDB_NEXT);
                }
            } finally {
                reading.reset();
            }
            return found;
        }

        private static byte[] copy(ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.get(bytes);
            return bytes;
        }

        /** With MDB_WRITEMAP the file is sparse and as long as the mapping, so only the pages in use are counted. */
        @Override
        public long bytesOnDisk(Path directory) throws IOException {
            long all = FileTree.bytes(directory);
            if (!mapped) {
                return all;
            }
            try (Txn<ByteBuffer> reading = environment.txnRead()) {
                int pageBytes = entries.stat(reading).pageSize;
                return all - MAP_BYTES + (environment.info().lastPageNumber + 1) * pageBytes;
            }
        }

        @Override
        public void close() {
            owns.forEach(Own::close);
            environment.close();
        }
    }
}
