package kvstore.cluster.state;

import static kvstore.cluster.state.TestStore.bytes;
import static kvstore.cluster.state.TestStore.delete;
import static kvstore.cluster.state.TestStore.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import kvstore.KeyRange;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.cluster.v1.RestoreBatch;
import kvstore.cluster.v1.RestoreCommit;
import kvstore.cluster.v1.RestoreOpening;
import kvstore.cluster.v1.RestorePlan;
import kvstore.cluster.v1.RestoreStep;
import kvstore.net.Slots;
import kvstore.net.v1.Entry;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreApplierTest {
    private static final long REVISION = 1_000_000;
    private static final RestorePlan PLAN = RestorePlan.newBuilder()
            .setId(7)
            .setRevision(REVISION)
            .setClients(RestoredData.DISTANCE)
            .build();

    @TempDir
    private Path directory;

    private TestStore group;

    @BeforeEach
    void open() throws IOException {
        group = TestStore.open(directory.resolve("store"));
    }

    @AfterEach
    void close() throws IOException {
        group.close();
    }

    @Test
    void keysVersionsAndClientIdsContinueAboveThePlan() throws IOException {
        apply(begin(), load("", "a", "b"), finish());

        assertThat(group.entries()).containsOnlyKeys("a", "b");
        assertThat(group.get("a").getVersion()).isEqualTo(REVISION);
        assertThat(group.once(0, put("c", "1")).version()).isEqualTo(REVISION + 1);
        assertThat(group.newClient()).isGreaterThan(RestoredData.DISTANCE);
    }

    @Test
    void restoredShardRejectsTheClientsOfTheOldCluster() throws IOException {
        group.store().become(PlacedGroup.newBuilder().setSlots(Slots.COUNT - 1).build());
        group.reopen(directory.resolve("store"));
        apply(begin(), finish());

        Outcome retry = group.once(
                0, put("a", "again").toBuilder().setClient(5).setNumber(1).build());

        assertThat(retry.kind()).isEqualTo(Outcome.Kind.CLIENT_FORGOTTEN);
    }

    @Test
    void unfinishedRestoreServesNoReadsEvenFromASnapshotTransfer() throws IOException {
        apply(begin(), load("", "a"));

        group.continueWithCopy(directory.resolve("copy"));

        assertThatThrownBy(() -> group.get("a")).hasMessageContaining("being restored");
        assertThatThrownBy(group.store()::snapshot).hasMessageContaining("being restored");
        assertThatThrownBy(group.store()::trySnapshot).hasMessageContaining("being restored");
    }

    @Test
    void writeThatWasProposedBeforeTheBeginIsNotAppliedAfterIt() throws IOException {
        apply(begin());

        Outcome outcome = group.once(0, put("a", "late"));

        apply(finish());
        assertThat(outcome).isEqualTo(Outcome.LOCKED);
        assertThat(group.entries()).isEmpty();
    }

    @Test
    void groupThatHadAKeyDoesNotBegin() throws IOException {
        group.at(0, put("a", "1"), delete("a"));

        apply(begin(), load("", "b"), finish());

        assertThat(group.store().restore().hasPlan()).isFalse();
        assertThat(group.entries()).isEmpty();
    }

    @Test
    void repeatedAndPrematureBatchesChangeNothing() throws IOException {
        apply(begin(), load("", "a"), load("", "a"), load("b", "c"), load("a", "b"), load("", "a"), finish());

        assertThat(group.entries()).containsOnlyKeys("a", "b");
        assertThat(group.store().restore().getKeys()).isEqualTo(2);
    }

    @Test
    void restoreResumesAfterARestart() throws IOException {
        apply(begin(), load("", "a"));
        group.store().flush();

        group.reopen(directory.resolve("store"));
        apply(begin(), load("a", "b"), finish());

        assertThat(group.entries()).containsOnlyKeys("a", "b");
    }

    @Test
    void delayedStepsDoNotUndoTheWritesOfClients() throws IOException {
        apply(begin(), finish());
        long version = group.once(0, put("a", "new")).version();

        apply(begin(), load("", "a"), step().setCancel(true), finish());

        assertThat(group.value("a")).isEqualTo("new");
        assertThat(group.revision()).isEqualTo(version);
    }

    @Test
    void stepsOfAnotherRestoreChangeNothing() throws IOException {
        apply(begin());
        var begun = group.store().restore();

        apply(
                step().setId(8).setBegin(PLAN.toBuilder().setId(8)),
                load("", "a").setId(8),
                finish().setId(8),
                step().setId(8).setCancel(true));

        assertThat(group.store().restore()).isEqualTo(begun);
    }

    @Test
    void cancelReopensAnEmptyGroup() throws IOException {
        apply(begin(), step().setCancel(true));

        assertThat(group.once(0, put("a", "1")).version()).isEqualTo(1);
    }

    @Test
    void cancelNeverExposesAPartOfTheBackup() throws IOException {
        apply(begin(), load("", "a"), step().setCancel(true));

        assertThat(group.store().progress().getRestoring()).isTrue();
    }

    @Test
    void restoredKeyExpiresByTheClockOfTheNewGroup() throws IOException {
        group.at(5_000);
        RestoreStep.Builder expiring = load("", "a");
        expiring.getLoadBuilder().getEntriesBuilder(0).setTtlMillis(100);
        apply(begin(), expiring, finish());

        group.at(5_100);
        assertThat(group.entries()).containsOnlyKeys("a");
        group.at(5_101);
        assertThat(group.revision()).as("the expiry index has the key").isEqualTo(REVISION + 1);
    }

    @Test
    void watchCannotResumeFromBeforeTheRestore() throws IOException {
        apply(begin(), load("", "a"), finish());

        assertThat(group.store().changes().after(0, 1)).isEmpty();
        assertThat(group.store().changes().last()).isEqualTo(REVISION);
    }

    @Test
    void groupIsNotShardedDuringARestore() throws IOException {
        apply(begin());

        group.apply(firstOfTwoSplits());

        assertThat(group.store().slotCount()).isEqualTo(Slots.COUNT);
    }

    @Test
    void restoreDoesNotBeginDuringSharding() throws IOException {
        group.apply(firstOfTwoSplits());

        apply(begin());

        assertThat(group.store().restore().hasPlan()).isFalse();
    }

    @Test
    void versionsAreThoseOfTheOpeningEvenAfterARestart() throws IOException {
        apply(begin(), load("", "a"), commit("user/shop", "old"), open(5 * REVISION));
        group.store().flush();
        group.reopen(directory.resolve("store"));

        assertThat(group.get("a").getVersion()).isEqualTo(5 * REVISION);
        try (GroupSnapshot snapshot = group.store().snapshot();
                GroupCursor cursor = snapshot.scan(KeyRange.all())) {
            assertThat(cursor.next()).isTrue();
            assertThat(cursor.version()).isEqualTo(5 * REVISION);
        }
        Write.Builder ifUnchanged = put("a", "new").toBuilder();
        ifUnchanged.addConditionsBuilder().setKey(bytes("a")).setVersion(5 * REVISION);
        assertThat(group.once(0, ifUnchanged.build()).version()).isEqualTo(5 * REVISION + 1);
    }

    @Test
    void removedUserDoesNotReturnWithARepeatedCommit() throws IOException {
        apply(begin(), commit("user/shop", "old"));
        assertThat(group.store().settings()).containsKey("user/shop");
        group.once(0, Settings.change("user/shop", bytes("old"), bytes("")));

        apply(commit("user/shop", "old"), open(REVISION));

        assertThat(group.store().settings()).isEmpty();
    }

    @Test
    void abandonedRestoreLeavesNothingForTheNextOne() throws IOException {
        RestoreStep.Builder expiring = load("", "a");
        expiring.getLoadBuilder().getEntriesBuilder(0).setTtlMillis(100);
        apply(begin(), expiring, step().setAbandonBelow(1));
        assertThat(RestorePhase.of(group.store().restore())).isEqualTo(RestorePhase.WAITING);
        assertThat(group.once(0, put("c", "1"))).isEqualTo(Outcome.LOCKED);

        apply(begin(), load("", "late"));
        apply(
                step().setBegin(PLAN.toBuilder().setAttempt(1)),
                load("", "b"),
                step().setAbandonBelow(1),
                open(REVISION));

        group.at(1_000);
        assertThat(group.entries()).containsOnlyKeys("b");
        assertThat(group.revision()).isEqualTo(REVISION);
    }

    @Test
    void committedOrServingGroupIsNotAbandoned() throws IOException {
        apply(step().setAbandonBelow(1));
        apply(begin(), load("", "a"), commit("user/shop", "old"), step().setAbandonBelow(1));
        apply(open(REVISION), step().setAbandonBelow(2));

        assertThat(group.entries()).containsOnlyKeys("a");
    }

    @Test
    void waitingGroupCanBeSharded() throws IOException {
        apply(begin(), step().setAbandonBelow(1));

        group.apply(firstOfTwoSplits());

        assertThat(group.store().slotCount()).isEqualTo(Slots.COUNT / 2);
    }

    private static RestoreStep.Builder commit(String setting, String value) {
        return step().setCommit(RestoreCommit.newBuilder().putSettings(setting, bytes(value)));
    }

    private static RestoreStep.Builder open(long revision) {
        return step().setOpen(RestoreOpening.newBuilder().setRevision(revision));
    }

    private static LogEntry firstOfTwoSplits() {
        Placement.Builder placement = Placement.newBuilder().setVersion(1);
        for (int i = 0; i < 2; i++) {
            placement.addGroups(PlacedGroup.newBuilder()
                    .setGroup(UUID.randomUUID().toString())
                    .setFirstSlot(i * Slots.COUNT / 2)
                    .setSlots(Slots.COUNT / 2)
                    .setBeginsWith(i + 1));
        }
        return LogEntry.newBuilder().setPlacement(placement).build();
    }

    private void apply(RestoreStep.Builder... steps) throws IOException {
        for (RestoreStep.Builder step : steps) {
            group.apply(LogEntry.newBuilder().setRestore(step).build());
        }
    }

    private static RestoreStep.Builder step() {
        return RestoreStep.newBuilder().setId(PLAN.getId());
    }

    private static RestoreStep.Builder begin() {
        return step().setBegin(PLAN);
    }

    private static RestoreStep.Builder load(String after, String... keys) {
        RestoreBatch.Builder batch = RestoreBatch.newBuilder().setSource("old").setAfter(bytes(after));
        for (String key : keys) {
            batch.addEntries(Entry.newBuilder().setKey(bytes(key)).setValue(bytes("restored")));
        }
        return step().setLoad(batch);
    }

    private static RestoreStep.Builder finish() {
        return step().setFinish(true);
    }
}
