package kvstore.net.watches;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * An index from keys to their watchers. Matching a key takes one lookup per distinct prefix length, regardless of the
 * number of watches.
 *
 * <p><b>Threads.</b> One.
 */
final class WatchIndex {
    private final Map<WatchedKeys, Set<Watcher>> watchers = new HashMap<>();

    /** The number of distinct watched prefixes of each length. */
    private final Map<Integer, Integer> prefixLengths = new TreeMap<>();

    void add(Watcher watcher) {
        Set<Watcher> others = watchers.get(watcher.keys());
        if (others == null) {
            others = new LinkedHashSet<>();
            watchers.put(watcher.keys(), others);
            if (!watcher.keys().exact()) {
                prefixLengths.merge(watcher.keys().bytes().size(), 1, Integer::sum);
            }
        }
        others.add(watcher);
    }

    void remove(Watcher watcher) {
        Set<Watcher> others = watchers.get(watcher.keys());
        if (others != null && others.remove(watcher) && others.isEmpty()) {
            watchers.remove(watcher.keys());
            if (!watcher.keys().exact()) {
                prefixLengths.computeIfPresent(
                        watcher.keys().bytes().size(), (length, count) -> count == 1 ? null : count - 1);
            }
        }
    }

    boolean isEmpty() {
        return watchers.isEmpty();
    }

    List<Watcher> all() {
        return watchers.values().stream().flatMap(Collection::stream).toList();
    }

    /** Returns the watched keys and prefixes that a revision affects. */
    Collection<WatchedKeys> watchedOf(Revision revision) {
        Set<WatchedKeys> found = new LinkedHashSet<>();
        for (ByteString key : revision.keys()) {
            addIfWatched(new WatchedKeys(true, key), found);
            for (int length : prefixLengths.keySet()) {
                if (length > key.size()) {
                    break;
                }
                addIfWatched(new WatchedKeys(false, key.substring(0, length)), found);
            }
        }
        return found;
    }

    private void addIfWatched(WatchedKeys keys, Set<WatchedKeys> found) {
        if (watchers.containsKey(keys)) {
            found.add(keys);
        }
    }

    /** Returns the watchers of exactly this key or prefix. */
    List<Watcher> of(WatchedKeys keys) {
        return new ArrayList<>(watchers.getOrDefault(keys, Set.of()));
    }
}
