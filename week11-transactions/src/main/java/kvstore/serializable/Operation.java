package kvstore.serializable;

import java.util.List;

/** One step of a recorded transaction. {@code toString} describes it for a report. */
public interface Operation {
    String key();

    /** Adds a value to the end of a key's list. A history appends each value to a key at most once. */
    record Append(String key, long value) implements Operation {
        @Override
        public String toString() {
            return "append " + value + " to " + key;
        }
    }

    /** Reads a key's whole list. An absent key is an empty list, so a scan is a read of each key that it covers. */
    record Read(String key, List<Long> values) implements Operation {
        public Read {
            values = List.copyOf(values);
        }

        @Override
        public String toString() {
            return "read " + key + " = " + values;
        }
    }
}
