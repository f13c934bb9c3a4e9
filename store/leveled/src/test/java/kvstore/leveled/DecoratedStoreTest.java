package kvstore.leveled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.ReadSet;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a {@link ForwardingStore} keeps of the store that it decorates. */
class DecoratedStoreTest {
    private static final byte[] KEY = {1};

    /** More than a transaction can delete one by one. */
    private static final int MANY_KEYS = Limits.MAX_TRANSACTION_READS + 1;

    /** Records the size of each batch and commit. */
    private static final class Auditing extends ForwardingStore {
        final List<Integer> sizes = new ArrayList<>();

        Auditing(KeyValueStore store) {
            super(store);
        }

        @Override
        public void write(WriteBatch batch) throws IOException {
            sizes.add(batch.size());
            super.write(batch);
        }

        @Override
        public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
            sizes.add(batch.size());
            super.writeIf(reads, batch);
        }
    }

    @Test
    void transactionsOfADecoratorCommitAndConflict() throws IOException {
        try (KeyValueStore store = new ForwardingStore(open("leveled")) {};
                StoreTransaction first = store.beginTransaction();
                StoreTransaction second = store.beginTransaction()) {
            putIfAbsent(first);
            putIfAbsent(second);

            first.commit();

            assertThat(store.get(KEY)).isEqualTo(KEY);
            assertThatThrownBy(second::commit).isInstanceOf(ConflictException.class);
        }
    }

    @Test
    void decoratorSeesACommitOnceThroughAnotherDecorator() throws IOException {
        Auditing auditing = new Auditing(open("leveled"));
        try (KeyValueStore store = new ForwardingStore(auditing) {};
                StoreTransaction transaction = store.beginTransaction()) {
            putIfAbsent(transaction);

            transaction.commit();

            assertThat(auditing.sizes).containsExactly(1);
            assertThat(store.get(KEY)).isEqualTo(KEY);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"map", "lsm", "leveled"})
    void statisticsCountTheConflictsAndRetriesOfADecorator(String engine) throws IOException {
        try (KeyValueStore store = new Auditing(open(engine));
                StoreTransaction manual = store.beginTransaction()) {
            putIfAbsent(manual);
            store.runInTransaction(transaction -> {
                if (transaction.get(KEY) == null) {
                    store.put(KEY, KEY); // makes both transactions conflict
                }
                transaction.put(KEY, new byte[0]);
            });
            assertThatThrownBy(manual::commit).isInstanceOf(ConflictException.class);

            assertThat(store.stats().value("transaction_conflicts")).hasValue(2);
            assertThat(store.stats().value("transaction_retries")).hasValue(1);
        }
    }

    @Test
    void transactionDoesNotBypassAnOverriddenPutOrDelete() throws IOException {
        try (KeyValueStore store = open("leveled")) {
            KeyValueStore checksPuts = new ForwardingStore(store) {
                @Override
                public void put(byte[] key, byte[] value) {
                    throw new IllegalStateException("forbidden");
                }
            };
            KeyValueStore checksDeletes = new ForwardingStore(store) {
                @Override
                public void delete(byte[] key) {
                    throw new IllegalStateException("forbidden");
                }
            };

            for (KeyValueStore decorator : List.of(checksPuts, checksDeletes)) {
                assertThatThrownBy(() -> decorator.runInTransaction(DecoratedStoreTest::putIfAbsent))
                        .hasMessageContaining("override writeIf too");
                decorator.runInTransaction(
                        transaction -> assertThat(transaction.get(KEY)).isNull());
            }
        }
    }

    @Test
    void multiGetDoesNotBypassAnOverriddenGet() throws IOException {
        try (KeyValueStore store = new ForwardingStore(open("leveled")) {
            @Override
            public byte[] get(byte[] key) {
                return KEY;
            }
        }) {
            assertThat(store.getAll(List.of(KEY))).containsExactly(KEY);
        }
    }

    @Test
    void rangeDeletionOfADecoratorIsOneBatch() throws IOException {
        try (KeyValueStore store = new ForwardingStore(filled("leveled")) {}) {
            store.deleteRange(KeyRange.all());

            assertThat(store.stats().value("batches")).hasValue(2);
            assertEmpty(store);
        }
    }

    @Test
    void decoratorThatOverridesWriteSeesARangeDeletionAsOneOperation() throws IOException {
        try (Auditing store = new Auditing(new ForwardingStore(filled("leveled")) {})) {
            store.deleteRange(KeyRange.all());

            assertThat(store.sizes).containsExactly(1);
            assertEmpty(store);
        }
    }

    @Test
    void decoratorOfAStoreWithoutRangeTombstonesSeesEveryDeletedKey() throws IOException {
        try (Auditing store = new Auditing(filled("lsm"))) {
            store.deleteRange(KeyRange.all());

            assertThat(store.sizes.stream().mapToInt(Integer::intValue).sum()).isEqualTo(MANY_KEYS);
            assertEmpty(store);
        }
    }

    private static void putIfAbsent(StoreTransaction transaction) throws IOException {
        if (transaction.get(KEY) == null) {
            transaction.put(KEY, KEY);
        }
    }

    private static void assertEmpty(KeyValueStore store) throws IOException {
        try (Cursor cursor = store.scan(KeyRange.all())) {
            assertThat(cursor.next()).isFalse();
        }
    }

    private static KeyValueStore filled(String engine) throws IOException {
        KeyValueStore store = open(engine);
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < MANY_KEYS; i++) {
            batch.put(ByteBuffer.allocate(16).putInt(i).array(), KEY);
        }
        store.write(batch);
        return store;
    }

    private static KeyValueStore open(String engine) throws IOException {
        return StorageEngine.named(engine).open(Path.of("store"), StoreOptions.inMemory());
    }
}
