package kvstore.course.compare.engines;

import java.util.Locale;

/** A measurement that needs conditions of its own, and so is not a workload on the compared store. */
public enum Probe {
    /** Gets after the store's files have been evicted from the page cache. */
    READCOLD,

    /** The longest put while one large memtable is flushed. */
    BURST,

    /** The most data that a process with a small heap can store. */
    FILLHEAP,

    /** The acknowledged puts that a simulated power cut loses. */
    POWERCUT;

    /** Returns the name for {@code --workloads}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
