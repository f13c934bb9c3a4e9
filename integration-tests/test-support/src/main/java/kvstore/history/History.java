package kvstore.history;

import java.util.Comparator;
import java.util.List;

/**
 * Everything that the clients observed about a set of keys, starting from the first change.
 *
 * @param calls the calls of all clients
 * @param watches for each watcher, its notifications in order of receipt; each watches all keys for the whole history
 */
public record History(List<Call> calls, List<List<Notification>> watches) {
    public History {
        calls = calls.stream().sorted(Comparator.comparingLong(Call::began)).toList();
        watches = watches.stream().map(List::copyOf).toList();
    }
}
