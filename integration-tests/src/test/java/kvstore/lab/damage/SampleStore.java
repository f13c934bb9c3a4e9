package kvstore.lab.damage;

import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeSet;
import kvstore.StorageEngine;

/**
 * A small sample store to corrupt: its files and its commit history.
 *
 * @param name such as {@code killed}
 * @param image the store's files
 * @param stale earlier images of the directory, used to restore an outdated version of a file
 * @param history the contents after each commit, starting with the empty store; reads must return the last element
 * @param noted the last commit that was durable when the store was last opened or closed
 * @param covered the last commit that a later record shows to be durable
 * @param durable the last commit that was fsynced
 */
record SampleStore(
        StorageEngine engine,
        String name,
        DirectoryImage image,
        List<DirectoryImage> stale,
        List<NavigableMap<String, String>> history,
        int noted,
        int covered,
        int durable) {
    SampleStore {
        stale = List.copyOf(stale);
        history = List.copyOf(history);
    }

    int newest() {
        return history.size() - 1;
    }

    /** Returns every key that the store ever contained, and some that it never did. */
    NavigableSet<String> keys() {
        NavigableSet<String> keys = new TreeSet<>();
        history.forEach(contents -> keys.addAll(contents.keySet()));
        for (String key : List.copyOf(keys)) {
            keys.add(key + "~");
        }
        keys.add("!");
        return keys;
    }

    @Override
    public String toString() {
        return engine.name() + " " + name;
    }
}
