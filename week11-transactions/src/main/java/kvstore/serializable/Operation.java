package kvstore.serializable;

import java.util.List;

/** One step of a recorded transaction. {@code toString} describes it for a report. */
public interface Operation {
    String key();

    /** Adds a value to the end of a key's list, and removes its TTL. Each value is appended to a key at most once. */
    record Append(String key, long value) implements Operation {
        @Override
        public String toString() {
            return "append " + value + " to " + key;
        }
    }

    /** Replaces a key's list with a list of one value. With a TTL, the key may expire at any later time. */
    record Put(String key, long value, boolean hasTtl) implements Operation {
        @Override
        public String toString() {
            return "put " + key + " = [" + value + "]" + (hasTtl ? " with a TTL" : "");
        }
    }

    /** Removes a key, whether or not it exists. */
    record Delete(String key) implements Operation {
        @Override
        public String toString() {
            return "delete " + key;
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
