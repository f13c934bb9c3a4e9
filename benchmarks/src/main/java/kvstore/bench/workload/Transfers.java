package kvstore.bench.workload;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BiPredicate;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import org.jspecify.annotations.Nullable;

/** The transaction benchmark: each transaction reads two random accounts, and moves one unit between them. */
public final class Transfers {
    /** The largest transaction that etcd accepts by default. */
    private static final int ACCOUNTS_PER_BATCH = 128;

    private final Bank bank;

    /** The expected balances, by account. All accounts start at zero. */
    private final AtomicLongArray expected;

    /** Benchmark adapter for a transactional store. */
    public interface Bank {
        /** Writes the same balance to each of the keys. */
        void create(List<byte[]> keys, byte[] balance) throws IOException;

        /** Commits a transfer of one unit, retrying after conflicts. Called concurrently. */
        void transfer(byte[] from, byte[] to) throws IOException;

        /** Returns all balances in key order. */
        List<byte[]> balances() throws IOException;
    }

    private Transfers(Bank bank, int accounts) {
        this.bank = bank;
        this.expected = new AtomicLongArray(accounts);
    }

    /** Creates the accounts in an empty store. */
    public static Transfers among(int accounts, Bank bank) throws IOException {
        if (accounts < 2) {
            throw new IllegalArgumentException("a transfer needs two accounts: accounts=" + accounts);
        }
        for (int first = 0; first < accounts; first += ACCOUNTS_PER_BATCH) {
            List<byte[]> keys = new ArrayList<>();
            for (int account = first; account < Math.min(accounts, first + ACCOUNTS_PER_BATCH); account++) {
                keys.add(Keys.inOrder(account));
            }
            bank.create(keys, new byte[Long.BYTES]);
        }
        return new Transfers(bank, accounts);
    }

    /** Returns a balance with the amount added. */
    public static byte[] add(byte @Nullable [] balance, long amount) {
        return ByteBuffer.allocate(Long.BYTES).putLong(decode(balance) + amount).array();
    }

    private static long decode(byte @Nullable [] balance) {
        return ByteBuffer.wrap(Objects.requireNonNull(balance, "an account is missing"))
                .getLong();
    }

    /** Runs transfers in a closed loop in each thread, and returns the commits per second. */
    public double perSecond(int threads, double seconds) throws IOException {
        return perSecond(threads, seconds, (from, to) -> true);
    }

    /** Like {@link #perSecond(int, double)}, but only between the accounts whose keys the predicate accepts. */
    public double perSecond(int threads, double seconds, BiPredicate<byte[], byte[]> pairs) throws IOException {
        long start = System.nanoTime();
        Callable<Long> loop = () -> transferUntil(start + (long) (seconds * 1e9), pairs);
        long commits = Threads.together(Collections.nCopies(threads, loop)).stream()
                .mapToLong(Long::longValue)
                .sum();
        return commits / ((System.nanoTime() - start) / 1e9);
    }

    private long transferUntil(long deadlineNanos, BiPredicate<byte[], byte[]> pairs) throws IOException {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int accounts = expected.length();
        long commits = 0;
        do {
            int from = random.nextInt(accounts);
            int to = (from + random.nextInt(1, accounts)) % accounts;
            while (!pairs.test(Keys.inOrder(from), Keys.inOrder(to))) {
                to = (from + random.nextInt(1, accounts)) % accounts;
            }
            bank.transfer(Keys.inOrder(from), Keys.inOrder(to));
            expected.decrementAndGet(from);
            expected.incrementAndGet(to);
            commits++;
        } while (System.nanoTime() - deadlineNanos < 0);
        return commits;
    }

    /** Checks that each balance is the sum of its committed transfers, which implies that the total is unchanged. */
    public void verify() throws IOException {
        List<byte[]> balances = bank.balances();
        if (balances.size() != expected.length()) {
            throw new IOException("the store has " + balances.size() + " of " + expected.length() + " accounts");
        }
        for (int account = 0; account < balances.size(); account++) {
            long actual = decode(balances.get(account));
            if (actual != expected.get(account)) {
                throw new IOException(
                        "account " + account + " has the balance " + actual + " instead of " + expected.get(account));
            }
        }
    }

    /** The adapter for this project's embedded stores and clients. */
    public record StoreBank(KeyValueStore store) implements Bank {
        @Override
        public void create(List<byte[]> keys, byte[] balance) throws IOException {
            WriteBatch batch = new WriteBatch();
            keys.forEach(key -> batch.put(key, balance));
            store.write(batch);
        }

        @Override
        public void transfer(byte[] from, byte[] to) throws IOException {
            store.transact(transaction -> {
                byte[] debited = add(transaction.get(from), -1);
                byte[] credited = add(transaction.get(to), 1);
                transaction.put(from, debited);
                transaction.put(to, credited);
                return debited;
            });
        }

        @Override
        public List<byte[]> balances() throws IOException {
            List<byte[]> balances = new ArrayList<>();
            try (Cursor cursor = store.scan(KeyRange.all())) {
                while (cursor.next()) {
                    balances.add(cursor.value());
                }
            }
            return balances;
        }
    }
}
