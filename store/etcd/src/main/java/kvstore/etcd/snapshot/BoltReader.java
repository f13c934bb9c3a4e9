package kvstore.etcd.snapshot;

import static kvstore.etcd.snapshot.BoltFormat.BUCKET_BYTES;
import static kvstore.etcd.snapshot.BoltFormat.ELEMENT_BYTES;
import static kvstore.etcd.snapshot.BoltFormat.HEADER_BYTES;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.snapshot.BoltFormat.Meta;
import kvstore.io.ReadFile;
import org.jspecify.annotations.Nullable;

/**
 * Scans the buckets of a {@linkplain BoltFormat bbolt file}, with one node per level in memory.
 *
 * <p>Every page number, offset and size is validated. A snapshot's SHA-256 does not make that redundant, because etcd
 * computes it over whatever its disk returns.
 */
final class BoltReader {
    private static final int MIN_PAGE_BYTES = 512;
    private static final int MAX_DEPTH = 32;

    /** The limit for the nodes on a path from the root. A leaf has only a few values that are larger than a page. */
    private static final int MAX_PATH_BYTES = 128 << 20;

    private final ReadFile file;
    private final Path path;
    private final Meta meta;

    @FunctionalInterface
    interface Visitor {
        void visit(ByteString key, ByteBuffer value) throws IOException;
    }

    BoltReader(ReadFile file, Path path) throws IOException {
        this.file = file;
        this.path = path;
        Meta first = metaAt(0)
                .orElseThrow(() -> new IOException(path + " is not an etcd snapshot, or its header is corrupt;"
                        + " give the uncompressed file that 'etcdctl snapshot save' has written"));
        Meta latest = metaAt(first.pageBytes())
                .filter(second -> second.transaction() > first.transaction())
                .orElse(first);
        check(latest.pages() <= file.size() / latest.pageBytes(), "it ends before its last page");
        this.meta = latest;
    }

    private Optional<Meta> metaAt(long offset) throws IOException {
        return file.size() < offset + Meta.BYTES
                ? Optional.empty()
                : Meta.parse(read(offset, Meta.BYTES)).filter(found -> found.pageBytes() >= MIN_PAGE_BYTES);
    }

    /** Returns the size of the database, which is a prefix of the file. */
    long size() {
        return meta.pages() * meta.pageBytes();
    }

    /** Visits the entries of a bucket in descending key order. */
    void scanBackwards(String bucket, Visitor visitor) throws IOException {
        List<ByteBuffer> found = new ArrayList<>(1);
        Scan names = new Scan((name, value) -> {
            if (name.toStringUtf8().equals(bucket)) {
                found.add(value);
            }
        });
        names.page(meta.rootPage(), 0);
        check(!found.isEmpty(), "it lacks the bucket '" + bucket + "'");
        ByteBuffer value = found.get(0);
        long root = slice(value, 0, BUCKET_BYTES).getLong(0);
        if (root == 0) {
            new Scan(visitor).node(slice(value, BUCKET_BYTES, value.limit() - BUCKET_BYTES), 0);
        } else {
            new Scan(visitor).page(root, 0);
        }
    }

    /** A depth-first traversal of one tree. */
    private final class Scan {
        private final Visitor visitor;
        private long visitedPages;
        private long pathBytes;
        private @Nullable ByteString previous;

        Scan(Visitor visitor) {
            this.visitor = visitor;
        }

        void page(long page, int depth) throws IOException {
            check(page >= BoltFormat.META_PAGES && page < meta.pages(), "a page number is out of range");
            ByteBuffer header = read(page * meta.pageBytes(), HEADER_BYTES);
            long pages = 1 + Integer.toUnsignedLong(header.getInt(12));
            check(header.getLong(0) == page && pages <= meta.pages() - page, "a page has an invalid header");
            visitedPages += pages;
            check(depth < MAX_DEPTH && visitedPages <= meta.pages(), "its pages do not form a tree");
            long bytes = pages * meta.pageBytes();
            pathBytes += bytes;
            check(pathBytes <= MAX_PATH_BYTES, "a page is implausibly large");
            node(read(page * meta.pageBytes(), (int) bytes), depth);
            pathBytes -= bytes;
        }

        void node(ByteBuffer node, int depth) throws IOException {
            ByteBuffer header = slice(node, 0, HEADER_BYTES);
            short type = header.getShort(8);
            check(type == BoltFormat.BRANCH || type == BoltFormat.LEAF, "a page has the wrong type");
            for (int i = Short.toUnsignedInt(header.getShort(10)) - 1; i >= 0; i--) {
                int offset = HEADER_BYTES + i * ELEMENT_BYTES;
                ByteBuffer element = slice(node, offset, ELEMENT_BYTES);
                if (type == BoltFormat.BRANCH) {
                    page(element.getLong(8), depth + 1);
                } else {
                    long keyOffset = offset + Integer.toUnsignedLong(element.getInt(4));
                    ByteString key = ByteString.copyFrom(slice(node, keyOffset, element.getInt(8)));
                    check(
                            previous == null || KeySpan.KEY_ORDER.compare(key, previous) < 0,
                            "its keys are out of order");
                    previous = key;
                    visitor.visit(key, slice(node, keyOffset + key.size(), element.getInt(12)));
                }
            }
        }
    }

    private ByteBuffer slice(ByteBuffer node, long offset, int length) throws IOException {
        check(length >= 0 && offset + length <= node.limit(), "an entry lies outside its page");
        return node.slice((int) offset, length).order(ByteOrder.LITTLE_ENDIAN);
    }

    ByteBuffer read(long offset, int length) throws IOException {
        ByteBuffer bytes = BoltFormat.buffer(length);
        file.read(offset, bytes.array(), bytes.arrayOffset(), length);
        return bytes;
    }

    void check(boolean isValid, String problem) throws IOException {
        if (!isValid) {
            throw corrupt(problem, null);
        }
    }

    IOException corrupt(String problem, @Nullable Exception cause) {
        return new IOException(
                "the snapshot " + path + " is corrupt or truncated (" + problem
                        + "); copy it again, or take a new one with 'etcdctl snapshot save'",
                cause);
    }
}
