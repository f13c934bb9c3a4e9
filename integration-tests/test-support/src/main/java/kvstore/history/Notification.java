package kvstore.history;

import java.util.List;

/**
 * One notification received by a watcher.
 *
 * @param watcher the watcher's name
 * @param began when it was received
 * @param reset whether it starts a full listing of the current entries
 * @param ready whether it ends such a listing
 */
public record Notification(String watcher, long began, boolean reset, List<Change> events, boolean ready)
        implements Witness {
    public Notification {
        events = List.copyOf(events);
    }

    @Override
    public String describe() {
        return watcher + " heard: " + (reset ? "reset " : "") + events + (ready ? " ready" : "");
    }
}
