package kvstore.course.gym;

/**
 * The settings of the {@code txn-} workloads.
 *
 * @param keyCount the number of keys in use at a time
 * @param maxLength the maximum number of operations in a transaction
 * @param maxWritesPerKey a key is replaced after this many writes
 */
public record TransactionSettings(ConsistencyModel model, int keyCount, int maxLength, int maxWritesPerKey) {
    public static final TransactionSettings DEFAULT =
            new TransactionSettings(ConsistencyModel.STRICT_SERIALIZABLE, 10, 4, 16);
}
