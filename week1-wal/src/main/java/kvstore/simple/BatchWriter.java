package kvstore.simple;

import java.io.IOException;
import java.util.List;

/** The write operation of a store. Any number of threads may call it at once. */
@FunctionalInterface
public interface BatchWriter {
    /** Applies a batch atomically and in order. In mode {@code sync}, returns only when the batch is durable. */
    void write(List<KeyValue> batch) throws IOException;
}
