package kvstore.serializable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import kvstore.serializable.Operation.Append;
import kvstore.serializable.Operation.Delete;
import kvstore.serializable.Operation.Put;
import kvstore.serializable.Operation.Read;

/**
 * The sequential specification of a store: an immutable map of lists that runs one transaction at a time.
 *
 * <p>The model has no clock. An entry with a TTL may expire between any two transactions, and never reappears. The
 * exception is that a read-only transaction may find an entry expired while a commit that has validated the entry is
 * in flight. So such a read binds only the transactions that start after the reader has ended.
 */
record ModelStore(Map<String, Value> entries) {
    static final ModelStore EMPTY = new ModelStore(Map.of());

    private static final long NEVER = Long.MAX_VALUE;
    private static final Value ABSENT = new Value(List.of(), false, NEVER);

    /** @param expiredBy the earliest end of a read-only transaction that found the entry expired */
    record Value(List<Long> list, boolean hasTtl, long expiredBy) {
        @Override
        public String toString() {
            return list + (expiredBy == NEVER ? "" : " (expired)");
        }
    }

    /** Returns the store after the transaction, or nothing if this store cannot return the transaction's reads. */
    Optional<ModelStore> after(Transaction transaction) {
        Map<String, Value> next = new HashMap<>(entries);
        Set<String> accessed = new HashSet<>();
        Set<String> expired = new HashSet<>();
        for (Operation operation : transaction.operations()) {
            String key = operation.key();
            Value value = next.getOrDefault(key, ABSENT);
            boolean mayExpire = accessed.add(key) && value.hasTtl(); // nothing expires within a snapshot
            switch (operation) {
                case Put(String _, long written, boolean hasTtl) ->
                    next.put(key, new Value(List.of(written), hasTtl, NEVER));
                case Delete _ -> next.remove(key);
                case Append _
                when mayExpire ->
                    throw new IllegalArgumentException("read a key with a TTL before appending to it: " + transaction);
                case Append(String _, long appended) -> {
                    List<Long> list = new ArrayList<>(value.list());
                    list.add(appended);
                    next.put(key, new Value(list, false, NEVER));
                }
                case Read(String _, List<Long> values)
                when mayExpire && values.isEmpty() -> {
                    next.remove(key);
                    expired.add(key);
                }
                case Read(String _, List<Long> values) -> {
                    if (!values.equals(value.list()) || transaction.start() > value.expiredBy()) {
                        return Optional.empty();
                    }
                }
                // Not sealed, because other checkers report their own operations.
                default -> throw new IllegalArgumentException("not an operation on a list: operation=" + operation);
            }
        }
        if (!transaction.writes()) {
            for (String key : expired) {
                Value value = entries.getOrDefault(key, ABSENT);
                next.put(key, new Value(value.list(), true, Math.min(value.expiredBy(), transaction.end())));
            }
        }
        return Optional.of(new ModelStore(next));
    }

    @Override
    public String toString() {
        return new TreeMap<>(entries).toString();
    }
}
