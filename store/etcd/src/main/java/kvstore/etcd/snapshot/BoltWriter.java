package kvstore.etcd.snapshot;

import static kvstore.etcd.snapshot.BoltFormat.ELEMENT_BYTES;
import static kvstore.etcd.snapshot.BoltFormat.HEADER_BYTES;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Streams a {@linkplain BoltFormat bbolt file}, by bulk-loading each B+tree bottom up with one node per level in memory.
 *
 * <p>A file starts with its size and its root page, which are known only at the end. The constructor finds both in a
 * dry run. That needs no temporary file, so it also works on a full disk.
 */
final class BoltWriter {
    private static final int PAGE_BYTES = 4 << 10;

    /** Several pages, because half of a node's last page is unused on average. bbolt splits a node when it changes it. */
    private static final int NODE_BYTES = 4 * PAGE_BYTES;

    /** bbolt panics when it rebalances the only child of a branch. */
    private static final int MIN_CHILDREN = 2;

    private static final int FREE_LIST_PAGE = BoltFormat.META_PAGES;

    private final SortedMap<String, Bucket> buckets;
    private final long rootPage;
    private final long pages;

    /** The contents of a bucket. */
    @FunctionalInterface
    interface Bucket {
        /** Adds the same entries at each call, in ascending key order. */
        void addTo(Entries entries) throws IOException;
    }

    @FunctionalInterface
    interface Entries {
        void add(ByteString key, ByteString value) throws IOException;
    }

    /** @param buckets by their names, which are ASCII */
    BoltWriter(SortedMap<String, Bucket> buckets) throws IOException {
        this.buckets = buckets;
        Pass dryRun = new Pass(OutputStream.nullOutputStream());
        this.rootPage = dryRun.write(buckets);
        this.pages = dryRun.nextPage;
    }

    long size() {
        return pages * PAGE_BYTES;
    }

    void writeTo(OutputStream out) throws IOException {
        for (int page = 0; page < BoltFormat.META_PAGES; page++) {
            ByteBuffer meta = node(page, BoltFormat.META, 0, 0);
            new BoltFormat.Meta(PAGE_BYTES, rootPage, FREE_LIST_PAGE, pages, page).writeTo(meta);
            out.write(meta.array(), meta.arrayOffset(), meta.capacity());
        }
        out.write(node(FREE_LIST_PAGE, BoltFormat.FREE_LIST, 0, 0).array());
        if (new Pass(out).write(buckets) != rootPage) {
            throw new IllegalStateException("the buckets have changed since the dry run");
        }
    }

    /** Allocates a node's pages, and fills in its header. */
    private static ByteBuffer node(long page, short type, int elements, int contentBytes) {
        int furtherPages = (HEADER_BYTES + contentBytes - 1) / PAGE_BYTES;
        return BoltFormat.buffer((1 + furtherPages) * PAGE_BYTES)
                .putLong(page)
                .putShort(type)
                .putShort((short) elements)
                .putInt(furtherPages);
    }

    /** A leaf's element has a value, and a branch's element has a child. */
    private record Element(ByteString key, ByteString value, long child) {
        int bytes() {
            return ELEMENT_BYTES + key.size() + value.size();
        }
    }

    /** Writes all trees once. */
    private static final class Pass {
        private final OutputStream out;
        private long nextPage = FREE_LIST_PAGE + 1;

        Pass(OutputStream out) {
            this.out = out;
        }

        /** Returns the page of the root bucket. */
        long write(SortedMap<String, Bucket> buckets) throws IOException {
            Level names = new Level(BoltFormat.LEAF, BoltFormat.IS_BUCKET);
            for (Map.Entry<String, Bucket> bucket : buckets.entrySet()) {
                Level leaves = new Level(BoltFormat.LEAF, 0);
                bucket.getValue().addTo(leaves);
                ByteBuffer value = BoltFormat.buffer(BoltFormat.BUCKET_BYTES).putLong(0, leaves.finish());
                names.add(ByteString.copyFromUtf8(bucket.getKey()), ByteString.copyFrom(value));
            }
            return names.finish();
        }

        /** The rightmost node of one level of a tree. */
        private final class Level implements Entries {
            private final short type;
            private final int leafFlags;
            private final List<Element> pending = new ArrayList<>();
            private int pendingBytes;
            private @Nullable Level parent;

            Level(short type, int leafFlags) {
                this.type = type;
                this.leafFlags = leafFlags;
            }

            @Override
            public void add(ByteString key, ByteString value) throws IOException {
                add(new Element(key, value, 0));
            }

            private void add(Element element) throws IOException {
                pending.add(element);
                pendingBytes += element.bytes();
                int minimum = type == BoltFormat.LEAF ? 1 : MIN_CHILDREN;
                if (HEADER_BYTES + pendingBytes > NODE_BYTES && pending.size() >= 2 * minimum) {
                    if (parent == null) {
                        parent = new Level(BoltFormat.BRANCH, 0);
                    }
                    parent.add(flush(pending.size() - minimum)); // the rest may be all that the last node gets
                }
            }

            /** Writes the last node of this level and of those above it, and returns the root's page. */
            long finish() throws IOException {
                Element last = flush(pending.size());
                if (parent == null) {
                    return last.child;
                }
                parent.add(last);
                return parent.finish();
            }

            /** Writes the first pending elements as a node, and returns the element for its parent. */
            private Element flush(int count) throws IOException {
                List<Element> elements = pending.subList(0, count);
                int bytes = elements.stream().mapToInt(Element::bytes).sum();
                ByteBuffer node = node(nextPage, type, count, bytes);
                ByteBuffer data = node.duplicate().position(HEADER_BYTES + count * ELEMENT_BYTES);
                for (Element element : elements) {
                    int offset = data.position() - node.position();
                    if (type == BoltFormat.LEAF) {
                        node.putInt(leafFlags)
                                .putInt(offset)
                                .putInt(element.key.size())
                                .putInt(element.value.size());
                    } else {
                        node.putInt(offset).putInt(element.key.size()).putLong(element.child);
                    }
                    element.key.copyTo(data);
                    element.value.copyTo(data);
                }
                Element written =
                        new Element(count == 0 ? ByteString.EMPTY : elements.get(0).key, ByteString.EMPTY, nextPage);
                elements.clear();
                pendingBytes -= bytes;
                nextPage += node.capacity() / PAGE_BYTES;
                out.write(node.array(), node.arrayOffset(), node.capacity());
                return written;
            }
        }
    }
}
