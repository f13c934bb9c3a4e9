package kvstore.serializable;

import java.util.function.Supplier;

/**
 * An edge of the dependency graph: every valid serial order has the transaction {@code from} before {@code to}.
 *
 * @param from the ID of the earlier transaction
 * @param to the ID of the later transaction
 * @param reason the evidence, formatted only if the edge is reported
 */
public record Dependency(int from, int to, Kind kind, Supplier<String> reason) {
    /** Why one transaction must precede another. */
    public enum Kind {
        /** The later transaction overwrote the earlier one's version. */
        WRITE_WRITE("ww"),
        /** The later transaction read the earlier one's version. */
        WRITE_READ("wr"),
        /** An anti-dependency: the later transaction replaced a version that the earlier one read. */
        READ_WRITE("rw"),
        /** The later transaction began after the earlier one had committed. */
        REAL_TIME("rt");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    static Dependency realTime(int from, int to) {
        return new Dependency(from, to, Kind.REAL_TIME, () -> "T" + from + " committed before T" + to + " began");
    }

    @Override
    public String toString() {
        return "T" + from + " -" + kind.label + "-> T" + to + ": " + reason.get() + ".";
    }
}
