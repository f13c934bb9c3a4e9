package kvstore.fields;

import java.io.IOException;

/** Receives the fields of a file in order, from its first byte to its last, without gaps. */
public interface FieldSink {
    /**
     * Starts a group of related fields, such as a record, an entry or a block.
     *
     * @param title such as {@code record 14: sequence 20, 1 operation}
     * @param offset the file offset of the group
     */
    void part(String title, long offset) throws IOException;

    void field(Field field) throws IOException;

    /** Receives a line that describes the decompressed contents of the previous field. */
    void inside(String line) throws IOException;
}
