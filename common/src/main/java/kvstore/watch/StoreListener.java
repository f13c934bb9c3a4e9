package kvstore.watch;

/**
 * Receives the events of a store's background activity.
 *
 * <p><b>Threads.</b> The listener is called synchronously on the thread that does the work, possibly from several
 * threads at once. It can therefore pause a flush or compaction by blocking in the start event, for example to let a
 * user observe it. It must not call the store, and must stop blocking before the store is closed. Its exceptions are
 * logged and otherwise ignored.
 */
@FunctionalInterface
public interface StoreListener {
    /** A listener that ignores all events. */
    StoreListener NONE = event -> {};

    void happened(StoreEvent event);

    /** Returns a listener that delegates to this one and logs its exceptions instead of propagating them. */
    @SuppressWarnings("ReferenceEquality") // NONE is a sentinel
    default StoreListener harmless() {
        return this == NONE ? this : new GuardedListener(this);
    }
}
