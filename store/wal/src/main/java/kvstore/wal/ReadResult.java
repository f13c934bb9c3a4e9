package kvstore.wal;

import kvstore.codec.OperationCursor;

/**
 * The result of {@link LogReader#next}. Corruption is reported as a {@link kvstore.CorruptionException} instead.
 *
 * <p>A torn tail is what a crash leaves of records that were never fsynced; recovery discards it and reports its size.
 * {@link LogReader} describes how the two are distinguished.
 */
public sealed interface ReadResult {
    /**
     * A batch of operations, valid until the next call to the reader. The reader reuses this object, because one object
     * per record would allocate about a third of the log's size.
     */
    final class Batch implements ReadResult {
        private final OperationCursor operations;
        private long offset;
        private long sequence;
        private int count;
        private boolean hasRanges;

        Batch(OperationCursor operations) {
            this.operations = operations;
        }

        Batch at(long recordOffset, long firstSequence, int operationCount, boolean ranges) {
            this.offset = recordOffset;
            this.sequence = firstSequence;
            this.count = operationCount;
            this.hasRanges = ranges;
            return this;
        }

        /** Returns the file offset of the record. */
        public long offset() {
            return offset;
        }

        /** Returns the sequence number of the first operation. */
        public long sequence() {
            return sequence;
        }

        /** Returns the number of operations. */
        public int count() {
            return count;
        }

        /** Returns whether any operation is a range deletion. */
        public boolean hasRanges() {
            return hasRanges;
        }

        /** Returns the cursor over the operations, initially positioned before the first. */
        public OperationCursor operations() {
            return operations;
        }
    }

    /**
     * A mark: all preceding records were durable when it was written.
     *
     * @param sound whether the mark is intact; if not, the next record proves that no operation is missing
     */
    record Mark(long offset, boolean sound) implements ReadResult {}

    /** The log ends at a record boundary. */
    record EndOfLog() implements ReadResult {}

    /**
     * The log ends in an incomplete or invalid record that is not known to have been durable and may be discarded.
     *
     * @param offset the end of the last complete record
     * @param bytes the number of bytes after that offset
     * @param why the reason, such as {@code 11 of 32 header bytes}
     */
    record TornTail(long offset, long bytes, String why) implements ReadResult {}
}
