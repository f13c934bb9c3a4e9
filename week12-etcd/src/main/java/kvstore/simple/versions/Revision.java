package kvstore.simple.versions;

import java.util.List;
import kvstore.simple.KeyValue;

/**
 * One atomic write, with its place in the history.
 *
 * @param number 1 for the first write of a store, and one more for each later write
 * @param changes at least one put or tombstone, in key order, and at most one for each key
 */
public record Revision(long number, List<KeyValue> changes) {
    public Revision {
        changes = List.copyOf(changes);
    }

    @Override
    public String toString() {
        return number + ": " + changes;
    }
}
