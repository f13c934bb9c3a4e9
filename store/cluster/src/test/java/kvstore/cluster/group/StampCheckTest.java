package kvstore.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.v1.LogEntry;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.Test;

class StampCheckTest {
    private static final long STAMP = 7;
    private static final Write WATCHING = put("counter").toBuilder()
            .addConditions(Condition.newBuilder()
                    .setKey(ByteString.copyFromUtf8("lock"))
                    .setVersion(0)
                    .setStamp(STAMP))
            .build();

    private final List<LogEntry> entries = new ArrayList<>();
    private final List<CompletableFuture<GroupStore.Applied>> results = new ArrayList<>();
    private long appliedStamp = STAMP;
    private final StampCheck check = new StampCheck(this::append, condition -> condition.getStamp() == appliedStamp);

    @Test
    void writesOfOtherKeysAndLaterWritesLeaveTheConditionAlone() {
        propose(put("other"));

        assertThat(propose(put("other"), WATCHING, put("lock")).get(1)).isEqualTo(WATCHING);
    }

    @Test
    void appliedWriteFailsTheCondition() {
        appliedStamp++;

        assertFails(propose(WATCHING).get(0));
    }

    @Test
    void earlierWriteOfTheSameEntryFailsTheCondition() {
        assertFails(propose(put("lock"), WATCHING).get(1));
    }

    @Test
    void writeInFlightFailsTheConditionUntilItsEntryIsApplied() {
        propose(put("lock"));
        assertFails(propose(WATCHING).get(0));

        apply(0);

        assertThat(propose(WATCHING)).containsExactly(WATCHING);
    }

    @Test
    void entryWithAnUnknownOutcomeFailsTheConditionUntilALaterOneIsApplied() {
        propose(put("lock"));
        results.get(0).completeExceptionally(new IOException("timed out"));
        assertFails(propose(WATCHING).get(0));

        apply(1);

        assertThat(propose(WATCHING)).containsExactly(WATCHING);
    }

    private static void assertFails(Write write) {
        assertThat(write.getConditions(0).getVersion()).isEqualTo(-1);
    }

    private List<Write> propose(Write... writes) {
        var _ = check.propose(
                LogEntry.newBuilder().addAllWrites(List.of(writes)).build());
        return entries.getLast().getWritesList();
    }

    private CompletableFuture<GroupStore.Applied> append(LogEntry entry) {
        entries.add(entry);
        results.add(new CompletableFuture<>());
        return results.getLast();
    }

    private void apply(int entry) {
        results.get(entry).complete(new GroupStore.Applied(List.of(), 0));
    }

    private static Write put(String key) {
        return Write.newBuilder()
                .addChanges(Change.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build();
    }
}
