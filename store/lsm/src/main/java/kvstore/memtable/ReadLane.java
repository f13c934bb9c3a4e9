package kvstore.memtable;

import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Chooses the {@link ExpressLane} for reads. While there are writes, reads use the skip list's own lane, which indexes
 * one key in four. After many reads without a write, they use a complete lane of all keys. A search then ends in the
 * lane, with one cache miss instead of several, and a scan knows its nodes in advance.
 *
 * <p>The lane costs 16 bytes per key.
 *
 * <p>A complete lane is expensive to build, so reads are sampled at random: if nothing has been written since the
 * previous sampled read, the lane is built in the background. The sampling rate falls as the key count grows. Reads
 * never wait for the lane.
 *
 * <p>Like any lane, a complete lane may be stale. It is discarded when the skip list rebuilds its own lane.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ReadLane {
    /** Minimum length of the list's own lane. A smaller list fits in the CPU cache anyway. */
    private static final int LEAST_LENGTH = 256;

    private static final Made NONE = new Made(ExpressLane.EMPTY, ExpressLane.EMPTY, 0);

    private final SkipList list;
    private final ByteArena values;
    private final Executor builder;
    private final AtomicBoolean making = new AtomicBoolean();
    private volatile Made made = NONE;

    /** The write count at the last sampled read. */
    private volatile long writesAtLot;

    /** @param builder runs a task in the background, and keeps the arenas from being recycled until it ends */
    ReadLane(SkipList list, ByteArena values, Executor builder) {
        this.builder = builder;
        this.list = list;
        this.values = values;
    }

    /** Returns the lane that a read should use now. */
    ExpressLane get() {
        ExpressLane listLane = list.lane();
        if (listLane.length() >= LEAST_LENGTH && wins(listLane.length())) {
            look(listLane);
        }
        Made last = made;
        return last.listLane == listLane ? last.lane : listLane;
    }

    long memoryBytes() {
        Made last = made;
        return last.lane == last.listLane ? 0 : last.lane.memoryBytes();
    }

    /** Decides whether to sample this read, with a probability of about 16 divided by the number of keys. */
    private static boolean wins(int length) {
        int lots = Integer.highestOneBit(length) >>> 2;
        return (ThreadLocalRandom.current().nextInt() & (lots - 1)) == 0;
    }

    private void look(ExpressLane listLane) {
        Made last = made;
        if (last.listLane != listLane) {
            made = NONE;
        }
        long writes = list.inserts();
        if (writes != writesAtLot) {
            writesAtLot = writes;
        } else if (last.writes != writes && making.compareAndSet(false, true)) {
            try {
                builder.execute(this::make);
            } catch (OutOfMemoryError e) { // no thread available; the lane is optional, so the read must not fail
                making.set(false);
            }
        }
    }

    /**
     * Builds a complete lane of the current keys. Concurrent inserts are allowed. If memory runs out, reads use the
     * list's own lane.
     */
    void make() {
        long writes = list.inserts();
        ExpressLane listLane = list.lane();
        try {
            int[] found = new int[5 * listLane.length() + 1];
            int count = 0;
            NodeIterator iterator = list.iterateFrom(null, values, listLane);
            for (int node = iterator.next(); node != 0; node = iterator.next()) {
                found = count == found.length ? Arrays.copyOf(found, 2 * count) : found;
                found[count++] = node;
            }
            int[] all = Arrays.copyOf(found, count);
            made = new Made(ExpressLane.ofAll(all, addresses(all), list.nodes()), listLane, writes);
        } catch (OutOfMemoryError e) {
            made = new Made(listLane, listLane, writes); // not retried until there have been more writes
        } finally {
            making.set(false);
        }
    }

    /** Returns the address of each node's newest value. */
    private int[] addresses(int[] all) {
        Versions versions = list.versions();
        int[] addresses = new int[all.length];
        for (int i = 0; i < all.length; i++) {
            addresses[i] = versions.value(versions.newest(list.nodes().versions(all[i]), Long.MAX_VALUE));
        }
        return addresses;
    }

    /** A complete lane and the state that it was built from. */
    private static final class Made {
        final ExpressLane lane;

        /** The list's own lane at build time. */
        final ExpressLane listLane;

        /** The write count at build time. */
        final long writes;

        Made(ExpressLane lane, ExpressLane listLane, long writes) {
            this.lane = lane;
            this.listLane = listLane;
            this.writes = writes;
        }
    }
}
