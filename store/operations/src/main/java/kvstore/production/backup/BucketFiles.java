package kvstore.production.backup;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import kvstore.io.ReadFile;
import kvstore.production.s3.Bucket;

/**
 * Presents the objects of a bucket as immutable files. Requests have high latency, so sizes are cached from listings
 * and reads use read-ahead: the window starts small and doubles while a file is read sequentially.
 *
 * <p><b>Threads.</b> Thread-safe; requests are serialized.
 */
final class BucketFiles {
    private static final int LEAST_WINDOW_BYTES = 32 << 10;
    private static final int MAX_WINDOW_BYTES = 4 << 20;
    private static final long MAX_KEPT_BYTES = 64L << 20;

    private final Bucket bucket;

    /** Object sizes by directory and name, as of the last listing. */
    private final Map<String, Map<String, Long>> sizes = new HashMap<>();

    /** LRU cache of the last window fetched from each file. */
    private final Map<String, Window> windows = new LinkedHashMap<>(16, 0.75f, true);

    private long keptBytes;

    private static final class Window {
        final long start;
        final byte[] bytes;

        Window(long start, byte[] bytes) {
            this.start = start;
            this.bytes = bytes;
        }

        long end() {
            return start + bytes.length;
        }
    }

    BucketFiles(Bucket bucket) {
        this.bucket = bucket;
    }

    /**
     * Lists a directory in the object store, refreshes the cached sizes, and returns the sorted names.
     *
     * @param directory empty, or a name that ends with a slash
     */
    synchronized Set<String> list(String directory) throws IOException {
        Map<String, Bucket.Listed> listed = bucket.list(directory);
        Map<String, Long> found = new HashMap<>();
        listed.forEach((name, object) -> found.put(directory + name, object.size()));
        sizes.put(directory, found);
        return listed.keySet();
    }

    /** Empty if there is no such file. */
    synchronized OptionalLong size(String name) throws IOException {
        Long size = sizesBeside(name).get(name);
        return size == null ? OptionalLong.empty() : OptionalLong.of(size);
    }

    private Map<String, Long> sizesBeside(String name) throws IOException {
        String directory = name.substring(0, name.lastIndexOf('/') + 1);
        if (!sizes.containsKey(directory)) {
            list(directory);
        }
        return sizes.computeIfAbsent(directory, none -> new HashMap<>());
    }

    synchronized void put(String name, ReadFile content) throws IOException {
        bucket.put(name, content);
        sizesBeside(name).put(name, content.size());
        Window stale = windows.remove(name); // cached bytes of the corrupt object that was just replaced
        keptBytes -= stale == null ? 0 : stale.bytes.length;
    }

    synchronized void delete(String name) throws IOException {
        bucket.delete(name);
        sizesBeside(name).remove(name);
    }

    ReadFile open(String name) throws IOException {
        long size = size(name)
                .orElseThrow(() -> new NoSuchFileException(bucket.address().of(name)));
        return new ReadFile() {
            @Override
            public void read(long position, byte[] bytes, int offset, int length) throws IOException {
                if (position + length > size) {
                    throw new EOFException(bucket.address().of(name) + " ends at offset " + size);
                }
                for (int done = 0; done < length; ) {
                    Window window = windowAt(name, position + done, length - done, size);
                    int count = (int) Math.min(length - done, window.end() - position - done);
                    System.arraycopy(window.bytes, (int) (position + done - window.start), bytes, offset + done, count);
                    done += count;
                }
            }

            @Override
            public long size() {
                return size;
            }

            @Override
            public void close() {}
        };
    }

    private synchronized Window windowAt(String name, long position, int wanted, long size) throws IOException {
        Window last = windows.get(name);
        if (last != null && position >= last.start && position < last.end()) {
            return last;
        }
        int ahead = last != null && position == last.end() ? 2 * last.bytes.length : 0;
        int length = Math.min(MAX_WINDOW_BYTES, Math.max(LEAST_WINDOW_BYTES, Math.max(wanted, ahead)));
        // Opening a table reads the footer and then the bytes before it, so fetch a whole window at the end.
        long start = Math.min(position, Math.max(0, size - LEAST_WINDOW_BYTES));
        try {
            Window next = new Window(start, bucket.read(name, start, (int) Math.min(length, size - start)));
            keep(name, next);
            return next;
        } catch (NoSuchFileException e) {
            sizes.clear(); // another process has removed this file, and probably others
            throw e;
        }
    }

    private void keep(String name, Window window) {
        Window replaced = windows.put(name, window);
        keptBytes += window.bytes.length - (replaced == null ? 0 : replaced.bytes.length);
        for (Iterator<Window> oldest = windows.values().iterator(); keptBytes > MAX_KEPT_BYTES; oldest.remove()) {
            keptBytes -= oldest.next().bytes.length;
        }
    }
}
