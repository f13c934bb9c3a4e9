package kvstore.bench.peers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.bench.store.SubjectProvider.Settings;
import kvstore.bench.workload.Transfers;
import org.jspecify.annotations.Nullable;
import org.rocksdb.FlushOptions;
import org.rocksdb.OptimisticTransactionDB;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;
import org.rocksdb.Transaction;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Benchmark adapter for RocksDB's {@link OptimisticTransactionDB}, with the options of {@link RocksDbWithFilters}. Each
 * platform thread reuses one transaction object. Transactions take no snapshot, because {@code getForUpdate} already makes a
 * transfer serializable.
 */
final class RocksDbTransactions implements TransactionsWorker.Store, Transfers.Bank {
    private final RocksDb.Configuration configuration;
    private final OptimisticTransactionDB db;
    private final RocksDB base;
    private final ReadOptions reads;
    private final WriteOptions writes;
    private final Map<Thread, Transaction> transactions = new ConcurrentHashMap<>();

    RocksDbTransactions(Path directory, Settings settings) throws IOException {
        configuration = new RocksDbWithFilters().configure(settings);
        reads = new ReadOptions();
        writes = configuration.writes();
        try {
            db = OptimisticTransactionDB.open(configuration.options(), directory.toString());
            base = db.getBaseDB();
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    @Override
    public Transfers.Bank bank() {
        return this;
    }

    @Override
    public void create(List<byte[]> keys, byte[] balance) throws IOException {
        try (WriteBatch batch = new WriteBatch()) {
            for (byte[] key : keys) {
                batch.put(key, balance);
            }
            db.write(writes, batch);
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void transfer(byte[] from, byte[] to) throws IOException {
        while (true) {
            Transaction transaction = begin();
            try {
                byte[] debited = Transfers.add(transaction.getForUpdate(reads, from, true), -1);
                byte[] credited = Transfers.add(transaction.getForUpdate(reads, to, true), 1);
                transaction.putUntracked(from, debited); // getForUpdate has already tracked both keys
                transaction.putUntracked(to, credited);
                transaction.commit();
                return;
            } catch (RocksDBException e) {
                Status.Code code = e.getStatus() == null ? null : e.getStatus().getCode();
                if (code != Status.Code.Busy && code != Status.Code.TryAgain) {
                    throw new IOException(e);
                }
            } finally {
                if (Thread.currentThread().isVirtual()) {
                    transaction.close();
                }
            }
        }
    }

    private Transaction begin() {
        if (Thread.currentThread().isVirtual()) {
            return db.beginTransaction(writes); // the thread ends after one transfer
        }
        Transaction previous = transactions.get(Thread.currentThread());
        return previous != null
                ? db.beginTransaction(writes, previous)
                : transactions.computeIfAbsent(Thread.currentThread(), thread -> db.beginTransaction(writes));
    }

    @Override
    public List<byte[]> balances() {
        List<byte[]> balances = new ArrayList<>();
        try (RocksIterator iterator = db.newIterator(reads)) {
            for (iterator.seekToFirst(); iterator.isValid(); iterator.next()) {
                balances.add(iterator.value());
            }
        }
        return balances;
    }

    @Override
    public void flush() throws IOException {
        try (FlushOptions options = new FlushOptions()) {
            db.flush(options.setWaitForFlush(true));
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    /** Uses the underlying database, because {@link OptimisticTransactionDB} rejects range deletions. */
    @Override
    public void deleteRange(byte[] from, byte[] to) throws IOException {
        try {
            base.deleteRange(writes, from, to);
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    @Override
    public byte @Nullable [] firstKey(byte[] from) {
        try (RocksIterator iterator = db.newIterator(reads)) {
            iterator.seek(from);
            return iterator.isValid() ? iterator.key() : null;
        }
    }

    @Override
    public void close() {
        transactions.values().forEach(Transaction::close);
        db.close();
        reads.close();
        configuration.close();
    }
}
