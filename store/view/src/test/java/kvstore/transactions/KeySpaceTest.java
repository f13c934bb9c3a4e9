package kvstore.transactions;

import static kvstore.transactions.Stores.bytes;
import static kvstore.transactions.Stores.contents;
import static kvstore.transactions.Stores.drain;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import kvstore.view.KeySpace;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeySpaceTest {
    private static final KeySpace USER = KeySpace.named("user");
    private static final KeySpace USERS = KeySpace.named("users");
    private static final byte[] A = bytes("a");
    private static final byte[] B = bytes("b");
    private static final Duration HOUR = Duration.ofHours(1);

    private final KeyValueStore store;
    private final KeySpace.View user;

    KeySpaceTest() throws IOException {
        store = Stores.inMemory("leveled");
        user = USER.in(store);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void keyIsStoredAfterTheNameAndAColon() throws IOException {
        user.put(A, B);
        KeySpace.named("{shop}orders").in(store).put(B, A);

        assertThat(contents(store)).containsExactly("user:a=b", "{shop}orders:b=a");
        assertThat(user.get(A)).isEqualTo(B);
    }

    @Test
    void namesThatCouldOverlapOrBreakAHashTagAreRejected() {
        for (String name : List.of("", "a:b", "a b", "é", "{a", "a}", "{}a", "{a}{b}", "a".repeat(256))) {
            assertThatIllegalArgumentException().as(name).isThrownBy(() -> KeySpace.named(name));
        }
    }

    @Test
    void scansStayInsideTheKeySpace() throws IOException {
        putNeighbours();
        for (String key : List.of("", "a", "b")) {
            user.put(bytes(key), A);
        }

        assertThat(contents(user)).containsExactly("=a", "a=a", "b=a");
        assertThat(drain(user.scanReverse(KeyRange.all()))).containsExactly("b=a", "a=a", "=a");
        assertThat(drain(user.scan(KeyRange.of(A, null)))).containsExactly("a=a", "b=a");
        assertThat(drain(user.scanReverse(KeyRange.of(null, B)))).containsExactly("a=a", "=a");
        assertThat(drain(user.scan(KeyRange.prefix(new byte[] {-1})))).isEmpty();
    }

    @Test
    void deletionsStayInsideTheKeySpace() throws IOException {
        List<String> neighbours = putNeighbours();
        for (byte[] key : List.of(new byte[0], A, B, new byte[] {-1, -1})) {
            user.put(key, A);
        }

        user.delete(A);
        user.deleteRange(KeyRange.of(B, null));
        assertThat(contents(user)).containsExactly("=a");

        user.clear();
        assertThat(contents(store)).isEqualTo(neighbours);
    }

    @Test
    void batchSpansKeySpaces() throws IOException {
        user.put(A, A);
        USERS.in(store).put(A, A);
        WriteBatch batch = new WriteBatch();
        USER.in(batch).deleteRange(KeyRange.all()).put(B, B);
        USERS.in(batch).delete(A).put(B, A);
        assertThat(contents(store)).containsExactly("user:a=a", "users:a=a");

        store.write(batch);

        assertThat(contents(store)).containsExactly("user:b=b", "users:b=a");
    }

    @Test
    void viewOfASnapshotIgnoresLaterWrites() throws IOException {
        user.put(A, A);
        try (Snapshot snapshot = store.snapshot()) {
            user.clear();

            assertThat(contents(USER.in(snapshot))).containsExactly("a=a");
        }
    }

    @Test
    void transactionSpansKeySpacesAndSeesItsOwnWrites() throws IOException {
        user.put(A, A);
        USERS.in(store).put(A, A);
        try (StoreTransaction transaction = store.beginTransaction()) {
            USER.in(transaction).clear();
            USERS.in(transaction).delete(A);
            USERS.in(transaction).put(B, B);
            assertThat(contents(USERS.in(transaction))).containsExactly("b=b");
            assertThat(contents(store)).containsExactly("user:a=a", "users:a=a");
            transaction.commit();
        }

        assertThat(contents(store)).containsExactly("users:b=b");
    }

    @Test
    void scanInATransactionConflictsOnlyWithItsOwnKeySpace() throws IOException {
        try (StoreTransaction scansUser = store.beginTransaction();
                StoreTransaction scansUsers = store.beginTransaction()) {
            assertThat(contents(USER.in(scansUser))).isEmpty();
            assertThat(contents(USERS.in(scansUsers))).isEmpty();
            scansUser.put(A, A);
            scansUsers.put(B, B);
            user.put(A, A);

            scansUsers.commit();
            assertThatThrownBy(scansUser::commit).isInstanceOf(ConflictException.class);
        }
    }

    @Test
    void everyViewKeepsTheTimeToLive() throws IOException {
        user.put(A, A, HOUR);
        WriteBatch batch = new WriteBatch();
        USER.in(batch).put(B, B, HOUR);
        store.write(batch);
        try (StoreTransaction transaction = store.beginTransaction()) {
            USER.in(transaction).put(bytes("c"), A, HOUR);
            transaction.commit();
        }

        try (Cursor cursor = user.scan(KeyRange.all())) {
            for (int i = 0; i < 3; i++) {
                assertThat(cursor.next()).isTrue();
                assertThat(cursor.timeToLive()).isPresent();
                assertThat(cursor.expiry())
                        .isEqualTo(
                                Objects.requireNonNull(user.find(cursor.key())).expiry());
            }
        }
    }

    /** Writes keys directly before and after the key space, and returns them. */
    private List<String> putNeighbours() throws IOException {
        for (String key : List.of("user", "user9z", "user;", "users:a")) {
            store.put(bytes(key), B);
        }
        return contents(store);
    }
}
