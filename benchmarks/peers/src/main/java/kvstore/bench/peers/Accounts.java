package kvstore.bench.peers;

import java.io.Closeable;
import java.io.IOException;
import java.util.Objects;
import kvstore.KeyValueStore;
import kvstore.view.Codec;
import kvstore.view.StoreMap;
import kvstore.view.Tuple;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.tx.Transaction;
import org.h2.mvstore.tx.TransactionMap;
import org.h2.mvstore.tx.TransactionStore;

/** Balances under the composite key of a customer and an account, for the survey of typed transactions. */
sealed interface Accounts extends Closeable {
    /** Adds one to a balance, which may be new, in a transaction. */
    void deposit(long customer, long account) throws IOException;

    /** Returns the sum of a customer's balances. */
    long total(long customer);

    record InStoreMap(KeyValueStore store, StoreMap<Tuple, Long> balances) implements Accounts {
        InStoreMap(KeyValueStore store) {
            this(store, StoreMap.of(store, Codec.tuples(), Codec.longs()));
        }

        @Override
        public void deposit(long customer, long account) throws IOException {
            store.runInTransaction(txn -> balances.in(txn).merge(Tuple.of(customer, account), 1L, Long::sum));
        }

        @Override
        public long total(long customer) {
            return balances.prefixMap(Tuple.of(customer)).values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
        }

        @Override
        public void close() throws IOException {
            store.close();
        }
    }

    record InMvStore(MVStore store, TransactionStore transactions) implements Accounts {
        InMvStore(MVStore store) {
            this(store, new TransactionStore(store));
            transactions.init();
        }

        @Override
        public void deposit(long customer, long account) {
            Transaction transaction = transactions.begin();
            TransactionMap<long[], Long> balances = transaction.openMap("balances");
            long[] key = {customer, account};
            balances.put(key, Objects.requireNonNullElse(balances.get(key), 0L) + 1);
            transaction.commit();
        }

        @Override
        public long total(long customer) {
            Transaction transaction = transactions.begin();
            TransactionMap<long[], Long> balances = transaction.openMap("balances");
            long total = 0;
            var entries = balances.entryIterator(new long[] {customer, 0}, new long[] {customer, Long.MAX_VALUE});
            while (entries.hasNext()) {
                total += entries.next().getValue();
            }
            transaction.commit();
            return total;
        }

        @Override
        public void close() {
            store.close();
        }
    }
}
