package kvstore.replication;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.WriteBatch;
import kvstore.codec.OperationCursor;
import kvstore.internal.WriteBatchInternal;
import kvstore.replication.v1.Batch;

/**
 * The decoded and validated batches of a fetch response.
 *
 * @param each the leader's individual batches
 * @param all the operations of all batches, combined for one atomic write
 */
record ReceivedBatches(List<WriteBatch> each, WriteBatch all) {
    /**
     * Decodes batches, and checks that their operation numbers are contiguous.
     *
     * @param next the expected number of the first operation
     */
    static ReceivedBatches of(List<Batch> messages, long next) throws IOException {
        List<WriteBatch> each = new ArrayList<>();
        WriteBatch all = new WriteBatch();
        long expected = next;
        for (Batch message : messages) {
            if (message.getFirst() != expected) {
                throw gap(message.getFirst(), expected);
            }
            WriteBatch batch = new WriteBatch();
            addTo(batch, message);
            addTo(all, message);
            each.add(batch);
            expected += batch.size();
        }
        return new ReceivedBatches(each, all);
    }

    private static IOException gap(long first, long expected) {
        return new IOException("the leader sent operation " + first + " instead of " + expected
                + "; another program has written to this copy, so start a new standby in another directory");
    }

    /** Decodes a received batch and appends its operations to {@code batch}. */
    private static void addTo(WriteBatch batch, Batch message) throws IOException {
        byte[] bytes = message.getOperations().toByteArray();
        OperationCursor operations = new OperationCursor().reset(bytes, 0, bytes.length);
        int before = batch.size();
        while (operations.next()) {
            switch (operations.kind()) {
                case PUT -> WriteBatchInternal.putStored(batch, operations.key(), operations.value());
                case DELETE -> batch.delete(operations.key());
                case DELETE_RANGE -> throw unreadable(message); // a leader replaces ranges with their keys
            }
        }
        if (operations.malformed() || batch.size() - before != message.getCount()) {
            throw unreadable(message);
        }
    }

    private static IOException unreadable(Batch message) {
        return new IOException("the leader sent a batch that cannot be read: operation=" + message.getFirst());
    }
}
