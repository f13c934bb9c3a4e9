package kvstore.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests the oracle: a store with illegal contents is rejected, for the right reason. */
@DisplayName("The commit history of the crash laboratory")
class CommitHistoryTest {
    private final CommitHistory commits = new CommitHistory(new TreeMap<>());
    private KeyValueStore store;
    private long now;

    @BeforeEach
    void commitThreeTimes() throws IOException {
        store = CrashScenario.open(StorageEngine.named("map"), Durability.SYNC, new SimulatedDisk());
        commits.commit(store, Map.of("a", "1", "b", "1"), List.of(), () -> now++);
        commits.commit(store, Map.of("a", "2"), List.of("b"), () -> now++);
        commits.commit(store, Map.of("c", "3"), List.of(), () -> now++);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void committedStateIsAccepted() throws IOException {
        assertThat(commits.check(store, between(0, 3), "here")).isEqualTo(3);
        assertThat(commits.check(store, between(3, 3), "here")).isEqualTo(3);
    }

    @Test
    void aCommitThatIsOwedAndNotThereBreaksP1() throws IOException {
        set("#", "2");
        store.delete(Entries.bytes("c"));

        assertThat(commits.check(store, between(2, 3), "here")).isEqualTo(2);
        assertThat(brokenIf(between(3, 3))).isEqualTo(Promise.P1);
    }

    @Test
    void lossNamesTheRecoveredAndTheRequiredCommits() {
        assertThat(catchThrowableOfType(BrokenPromise.class, () -> commits.check(0, between(1, 3), "here")))
                .hasMessageContaining("has no commits, but must have commit 1:");
        assertThat(catchThrowableOfType(BrokenPromise.class, () -> commits.check(2, between(3, 3), "here")))
                .hasMessageContaining("has commits 1 to 2, but must have commits 1 to 3:");
    }

    @Test
    void aLaterCommitWithoutAnEarlierOneBreaksP2() throws IOException {
        set("a", "1");

        assertThat(brokenIf(between(0, 3))).isEqualTo(Promise.P2);
    }

    @Test
    void aKeyThatWasDeletedAndComesBackBreaksP2() throws IOException {
        set("b", "1");

        assertThat(brokenIf(between(0, 3))).isEqualTo(Promise.P2);
    }

    @Test
    void commitThatNeverStartedBreaksP3() {
        assertThat(brokenIf(between(0, 2))).isEqualTo(Promise.P3);
    }

    @Test
    void neverWrittenNumberBreaksP3() throws IOException {
        set("#", "3x");

        assertThat(brokenIf(between(0, 3))).isEqualTo(Promise.P3);
    }

    @Test
    void aCommitThatWasReadAfterARecoveryAndIsGoneBreaksP4() throws IOException {
        CommitHistory sinceTheRecovery = new CommitHistory(commits.contents(3));
        set("#", "2");
        store.delete(Entries.bytes("c"));

        BrokenPromise broken = catchThrowableOfType(
                BrokenPromise.class, () -> sinceTheRecovery.check(store, between(0, 0), "after the second cut"));

        assertThat(broken.promise()).isEqualTo(Promise.P4);
        assertThat(broken).hasMessageContaining("after the second cut").hasMessageContaining("broken: P4");
    }

    @Test
    void killMustKeepAcknowledgedWritesAndPowerCutFsyncedOnes() {
        commits.owedFrom(6); // the three commits ran from time 0 to 1, 2 to 3, and 4 to 5

        assertThat(commits.afterPowerCut(5)).isEqualTo(new CommitHistory.Bounds(0, 3, 0));
        assertThat(commits.afterPowerCut(6)).isEqualTo(new CommitHistory.Bounds(3, 3, 3));
        assertThat(commits.afterKill(4, Durability.OS)).isEqualTo(new CommitHistory.Bounds(2, 2, 0));
        assertThat(commits.afterKill(4, Durability.NONE)).isEqualTo(new CommitHistory.Bounds(0, 2, 0));
    }

    private void set(String key, String value) throws IOException {
        store.put(Entries.bytes(key), Entries.bytes(value));
    }

    private Promise brokenIf(CommitHistory.Bounds bounds) {
        return catchThrowableOfType(BrokenPromise.class, () -> commits.check(store, bounds, "here"))
                .promise();
    }

    private static CommitHistory.Bounds between(int atLeast, int atMost) {
        return new CommitHistory.Bounds(atLeast, atMost, atLeast);
    }
}
