package kvstore.cluster.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.Collections;
import java.util.List;
import kvstore.cluster.group.TouchCounter;
import kvstore.net.CrossSlotException;
import kvstore.net.Slots;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.ReadPoint;
import kvstore.net.v1.Unchanged;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ClusterLimitsTest {
    @Test
    @DisplayName("Rule 7: a batch with conditions may have any keys")
    void conditionsMaySpanSlots() {
        Write write = Write.newBuilder()
                .addConditions(Condition.newBuilder().setKey(bytes("user:1")).setAbsent(true))
                .addChanges(Change.newBuilder().setKey(bytes("user:1:name")))
                .build();

        assertThatCode(() -> ClusterLimits.check(write)).doesNotThrowAnyException();
    }

    @Test
    void clientCannotSendAStepOfTwoPhaseCommit() {
        Write write = Write.newBuilder()
                .addChanges(Change.newBuilder().setKind(Change.Kind.STEP).setKey(bytes("a")))
                .build();

        assertThatThrownBy(() -> ClusterLimits.check(write)).hasMessageContaining("only nodes");
    }

    @Test
    void aBatchWithoutConditionsMayHaveAnyKeys() {
        Write write = Write.newBuilder()
                .addChanges(Change.newBuilder().setKey(bytes("a")))
                .addChanges(Change.newBuilder().setKey(bytes("b")).setTtlMillis(10))
                .build();

        assertThatCode(() -> ClusterLimits.check(write)).doesNotThrowAnyException();
    }

    @Test
    void aTimeToLiveThatNoClockReachesIsRefused() {
        Write write = Write.newBuilder()
                .addChanges(Change.newBuilder().setKey(bytes("a")).setTtlMillis(-1))
                .build();

        assertThatThrownBy(() -> ClusterLimits.check(write))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("100 years")
                .hasMessageEndingWith("ttlMillis=18446744073709551615");
    }

    @Test
    void aConditionWithoutAKeyIsRefused() {
        Write write = Write.newBuilder()
                .addConditions(Condition.newBuilder().setAbsent(true))
                .build();

        assertThatThrownBy(() -> ClusterLimits.check(write)).hasMessageEndingWith("keyBytes=0");
    }

    @Test
    void moreTouchesThanTheStoreCanWriteAtOnceAreRefused() {
        Change touch = Change.newBuilder()
                .setKind(Change.Kind.TOUCH)
                .setKey(bytes("a"))
                .build();
        Write write = Write.newBuilder()
                .addAllChanges(Collections.nCopies(TouchCounter.MAX_IN_WRITE + 1, touch))
                .build();

        assertThatThrownBy(() -> ClusterLimits.check(write)).hasMessageEndingWith("touches=101");
    }

    @Test
    void transactionOnUnshardedDataMayUseAnyKeys() {
        assertThatCode(() ->
                        ClusterLimits.check(commit("a", "z", 0, Slots.COUNT).build()))
                .doesNotThrowAnyException();
    }

    @Test
    void transactionInAShardMayScanOnlyWithinAHashTag() {
        int slot = Slots.of(bytes("t"));

        assertThatCode(() -> ClusterLimits.check(commit("{t}a", "{t}z", slot, 1).build()))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> ClusterLimits.check(commit("t", "u", slot, 1).build()))
                .isInstanceOf(CrossSlotException.class);
    }

    @Test
    void transactionThatWritesToAnotherShardIsRejected() {
        Write write = commit("{t}a", "{t}z", Slots.of(bytes("t")), 1)
                .addChanges(Change.newBuilder().setKey(bytes("other")))
                .build();

        assertThatThrownBy(() -> ClusterLimits.check(write)).isInstanceOf(CrossSlotException.class);
    }

    @Test
    void malformedCommitsAreInvalid() {
        int slot = Slots.of(bytes("t"));
        Write.Builder tooManyEntries = commit("a", "z", 0, Slots.COUNT);
        tooManyEntries.getConditionsBuilder(0).getUnchangedBuilder().setEntries(-1);

        assertThat(List.of(
                        tooManyEntries,
                        commit("z", "a", 0, Slots.COUNT),
                        commit("a", "a", 0, Slots.COUNT),
                        commit("", "a", 0, Slots.COUNT),
                        commit("a", "z".repeat(ClusterLimits.MAX_KEY_BYTES + 2), 0, Slots.COUNT),
                        commit("a", "z", 0, Slots.COUNT).clearReadPoint(),
                        commit("a", "z", 0, Slots.COUNT).setApart(true),
                        commit("{t}a", "{t}z", slot + 1, 1),
                        commit("{t}a", "{t}z", 0, 0),
                        commit("{t}a", "{t}z", -1, -1),
                        commit("{t}a", "{t}z", 1, Integer.MAX_VALUE)))
                .allSatisfy(commit -> assertThatThrownBy(() -> ClusterLimits.check(commit.build()))
                        .isInstanceOf(IllegalArgumentException.class));
    }

    /** Returns a commit that has read an empty range and puts the range's first key. */
    static Write.Builder commit(String from, String to, int firstSlot, int slots) {
        return Write.newBuilder()
                .setReadPoint(ReadPoint.newBuilder().setFirstSlot(firstSlot).setSlots(slots))
                .addConditions(Condition.newBuilder()
                        .setKey(bytes(from))
                        .setUnchanged(Unchanged.newBuilder().setTo(bytes(to))))
                .addChanges(Change.newBuilder().setKey(bytes(from)));
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
