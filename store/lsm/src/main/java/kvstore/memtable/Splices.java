package kvstore.memtable;

import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * A pool of idle splices. A writer takes the first available splice and returns it afterwards. Successive writers
 * therefore share one splice, even across threads, so it stays a valid hint for ascending keys; concurrent writers get
 * one each. Nothing is allocated once the pool has a splice per concurrent writer.
 */
final class Splices {
    private static final int PLACES = 8;

    private final AtomicReferenceArray<Splice> places = new AtomicReferenceArray<>(PLACES);

    Splice take() {
        for (int i = 0; i < PLACES; i++) {
            if (places.getPlain(i) != null) {
                Splice splice = places.getAndSet(i, null);
                if (splice != null) {
                    return splice;
                }
            }
        }
        return new Splice();
    }

    /** Returns a splice to the pool, or drops it if the pool is full. */
    void putBack(Splice splice) {
        for (int i = 0; i < PLACES; i++) {
            if (places.getPlain(i) == null && places.compareAndSet(i, null, splice)) {
                return;
            }
        }
    }
}
