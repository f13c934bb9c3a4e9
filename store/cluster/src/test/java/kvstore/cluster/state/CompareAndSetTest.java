package kvstore.cluster.state;

import static kvstore.cluster.state.TestStore.absent;
import static kvstore.cluster.state.TestStore.bytes;
import static kvstore.cluster.state.TestStore.change;
import static kvstore.cluster.state.TestStore.delete;
import static kvstore.cluster.state.TestStore.given;
import static kvstore.cluster.state.TestStore.put;
import static kvstore.cluster.state.TestStore.touch;
import static kvstore.cluster.state.TestStore.version;
import static kvstore.cluster.state.TestStore.write;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.cluster.state.Outcome.Kind;
import kvstore.net.v1.Found;
import kvstore.net.v1.Write;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The state against which conditions are evaluated, and the outcome of a failed one. Uses no client sessions. */
class CompareAndSetTest {
    @TempDir
    private Path directory;

    private TestStore store;

    @BeforeEach
    void open() throws IOException {
        store = TestStore.open(directory);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void writeIsAppliedIfItsConditionHolds() throws IOException {
        store.at(0, put("a", "1"));

        assertThat(store.once(0, given(put("a", "2"), version("a", 1))))
                .as("the outcome of a put that expects the key's current version")
                .isEqualTo(Outcome.done(2));
        assertThat(store.value("a")).isEqualTo("2");
    }

    @Test
    void rejectedWriteChangesNothing() throws IOException {
        store.at(0, put("a", "1"));

        store.at(0, given(write(change("a", "2"), change("b", "2")), absent("b"), absent("a")));

        assertThat(store.entries())
                .as("the keys after a write whose second condition failed")
                .containsOnlyKeys("a")
                .containsValue("1");
        assertThat(store.revision()).as("a rejected write takes no revision").isEqualTo(1);
    }

    @Test
    void rejectionReportsTheFailedConditionAndTheCurrentValue() throws IOException {
        store.at(100, put("a", "1", 1_000), put("other", "1"));

        Outcome outcome = store.once(400, given(put("a", "2"), absent("b"), absent("a")));

        Found current = Found.newBuilder()
                .setValue(bytes("1"))
                .setVersion(1)
                .setTtlMillis(700)
                .build();
        assertThat(outcome)
                .as("the position of the condition, and the key's version, value and remaining TTL by the log's clock")
                .isEqualTo(Outcome.refused(2, 1, current));
    }

    @Test
    void rejectionReportsAnAbsentKeyAsVersionZeroWithoutAValue() throws IOException {
        assertThat(store.once(0, given(put("a", "1"), version("a", 5))))
                .as("an absent key is an empty Found; null would mean that its state is unknown")
                .isEqualTo(Outcome.refused(1, 0, Found.getDefaultInstance()));
    }

    @Test
    void rejectionForAnAbsentKeyReportsTheFailedCondition() throws IOException {
        store.at(0, put("b", "1"));

        assertThat(store.once(0, given(put("a", "1"), version("b", 1), version("a", 1))))
                .as("the outcome of a write whose second condition fails on an absent key")
                .isEqualTo(Outcome.refused(2, 0, Found.getDefaultInstance()));
    }

    @Test
    void touchOfAnAbsentKeyIsRejectedEvenWithoutConditions() throws IOException {
        assertThat(store.once(0, touch("a", 1_000)).kind())
                .as("a touch requires its key to exist, which the evaluator checks")
                .isEqualTo(Kind.REFUSED);
    }

    @Test
    void touchReportsTheUnchangedVersionOfItsKey() throws IOException {
        store.at(0, put("a", "1"), put("other", "1"));

        assertThat(store.once(0, touch("a", 1_000)))
                .as("a touch only renews the TTL, so its version is not the latest revision")
                .isEqualTo(Outcome.done(1));
    }

    @Test
    void conditionSeesAnEarlierPutOfTheSameEntry() throws IOException {
        store.at(0, put("a", "1"));

        assertThat(kinds(0, given(put("a", "x"), version("a", 1)), given(put("a", "y"), version("a", 1))))
                .as("two writes of one entry that expect the same version; the first is not in the store yet")
                .containsExactly(Kind.DONE, Kind.REFUSED);
    }

    @Test
    void conditionSeesAnEarlierDeleteOfTheSameEntry() throws IOException {
        store.at(0, put("lock", "x"));

        assertThat(kinds(0, delete("lock"), given(put("lock", "y"), absent("lock"))))
                .as("a delete and a put-if-absent in one entry; the deleted key is still in the store")
                .containsExactly(Kind.DONE, Kind.DONE);
    }

    @Test
    void keyIsPresentUntilTheLogClockPassesItsDeadline() throws IOException {
        store.at(0, put("lock", "x", 1_000));

        assertThat(kinds(1_000, given(put("lock", "y"), absent("lock"))))
                .as("a put-if-absent at the deadline, by the log's clock")
                .containsExactly(Kind.REFUSED);
    }

    /** More keys expire than one entry removes, so the last one is still stored. */
    @Test
    void expiredKeyIsAbsentBeforeItIsRemoved() throws IOException {
        for (int i = 0; i < 10; i++) {
            store.at(i, put("lease" + i, "x", 1_000));
        }

        assertThat(kinds(2_000, given(put("other", "y"), absent("lease9"))))
                .as("a write that requires an expired key to be absent")
                .containsExactly(Kind.DONE);
    }

    @Test
    void expiredKeyIsRemovedWithARevisionOfItsOwn() throws IOException {
        store.at(0, put("lease", "x", 1_000));

        store.at(2_000);

        assertThat(store.revision())
                .as("the revision after a put and its expiry; stored() must return expired keys, or none is removed")
                .isEqualTo(2);
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#collisions")
    void conditionDistinguishesSimilarKeys(TestData.Collision keys) throws IOException {
        assertThat(kinds(0, putIfAbsent(keys.first()), putIfAbsent(keys.second())))
                .containsExactly(Kind.DONE, Kind.DONE);
        assertThat(kinds(0, putIfAbsent(keys.first()), putIfAbsent(keys.second())))
                .containsExactly(Kind.REFUSED, Kind.REFUSED);
    }

    /** Returns a conditional put of an empty value. */
    private static Write putIfAbsent(byte[] key) {
        ByteString bytes = ByteString.copyFrom(key);
        return given(
                TestStore.write(TestStore.change("", "").setKey(bytes)),
                TestStore.absent("").setKey(bytes));
    }

    private List<Kind> kinds(long clockMillis, Write... writes) throws IOException {
        return store.at(clockMillis, writes).outcomes().stream()
                .map(Outcome::kind)
                .toList();
    }
}
