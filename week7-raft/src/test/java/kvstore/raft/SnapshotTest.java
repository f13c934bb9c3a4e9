package kvstore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kvstore.raft.Message.Append;
import kvstore.raft.Message.Appended;
import kvstore.raft.Message.Install;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests log compaction and snapshot transfer to lagging nodes. */
class SnapshotTest {
    private static final byte[] STATE = {1};
    private static final Members MEMBERS = Members.of(List.of("n1", "n2", "n3"));
    private static final Members OTHERS = Members.of(List.of("n1", "n2", "n4"));

    @Test
    @DisplayName("rule 24: a snapshot has the index, term and members of its last entry")
    void snapshotHasIndexTermAndMembers() {
        NodeHarness follower = NodeHarness.withLog(2, 1, 2, 2);
        follower.receive(NodeHarness.append("n2", 2, 3, 2, 2));

        follower.step(new Event.Compact(2, STATE));

        Snapshot snapshot = new Snapshot(2, 2, MEMBERS, STATE);
        assertThat(follower.last(Effect.Save.class)).containsExactly(new Effect.Save(2, null, 4, List.of(), snapshot));
        assertThat(follower.terms()).containsExactly(2L);
    }

    @Test
    @DisplayName("rule 24: a joining node takes no snapshot of entries whose members it does not know")
    void joiningNodeTakesNoSnapshotWithoutMembers() {
        NodeHarness joining = NodeHarness.of();
        joining.receive(NodeHarness.append("n2", 1, 0, 0, 1, 1));
        joining.receive(new Append("n2", 1, 1, 1, 1, List.of(new Entry(2, 1, null, OTHERS)), 1));

        assertThat(joining.step(new Event.Compact(1, STATE))).isEmpty();
    }

    @Test
    @DisplayName("rule 24: a joining node takes snapshots once it has committed an entry with members")
    void joiningNodeTakesASnapshotOnceItKnowsTheMembers() {
        NodeHarness joining = NodeHarness.of();
        joining.receive(new Append("n2", 1, 1, 0, 0, List.of(new Entry(1, 1, null, OTHERS)), 1));

        joining.step(new Event.Compact(1, STATE));

        assertThat(joining.node.status().log().snapshot()).isEqualTo(new Snapshot(1, 1, OTHERS, STATE));
    }

    @Test
    @DisplayName("rule 24: the members of an installed snapshot replace those of deleted entries")
    void membersOfTheSnapshotReplaceThoseOfDeletedEntries() {
        NodeHarness follower = NodeHarness.withLog(1, 1, 1);
        Members overruled = Members.of(List.of("n1", "n5"));
        follower.receive(new Append("n2", 1, 1, 2, 1, List.of(new Entry(3, 1, null, overruled)), 0));

        follower.receive(new Install("n3", 2, 1, new Snapshot(2, 2, OTHERS, STATE)));
        follower.receive(NodeHarness.append("n3", 2, 2, 2, 0, 2));

        assertThat(follower.node.status().log().members()).isEqualTo(OTHERS);
    }

    @Test
    @DisplayName("rule 24: the members of a snapshot replace those of a conflicting entry at its index")
    void membersOfTheSnapshotReplaceThoseOfAConflictingEntryAtItsIndex() {
        NodeHarness follower = NodeHarness.withLog(1, 1);
        Members overruled = Members.of(List.of("n1", "n5"));
        follower.receive(new Append("n2", 1, 1, 1, 1, List.of(new Entry(2, 1, null, overruled)), 0));

        follower.receive(new Install("n3", 2, 1, new Snapshot(2, 2, OTHERS, STATE)));

        assertThat(follower.node.status().log().members()).isEqualTo(OTHERS);
    }

    @Test
    @DisplayName("rule 26: the members of entries after the snapshot stay")
    void membersAfterTheSnapshotStay() {
        NodeHarness follower = NodeHarness.withLog(1, 1);
        follower.receive(new Append("n2", 1, 1, 1, 1, List.of(new Entry(2, 1, null, OTHERS)), 1));

        follower.step(new Event.Compact(1, STATE));

        assertThat(follower.node.status().log().members()).isEqualTo(OTHERS);
    }

    @Test
    @DisplayName("rule 15: the response to a snapshot does not confirm the uncommitted entries after it")
    void responseToASnapshotConfirmsNoLaterEntries() {
        NodeHarness follower = NodeHarness.withLog(2, 1, 2, 2);

        follower.receive(new Install("n2", 3, 4, new Snapshot(2, 2, MEMBERS, STATE)));

        assertThat(follower.sent(Appended.class)).containsExactly(new Appended("n1", 3, 4, true, 2));
    }

    @Test
    @DisplayName("rule 25: a newer snapshot replaces an earlier one")
    void secondSnapshotIsInstalled() {
        NodeHarness follower = NodeHarness.withSnapshot(2, 1);
        Snapshot second = new Snapshot(5, 1, MEMBERS, STATE);

        follower.receive(new Install("n2", 1, 1, second));

        assertThat(follower.last(Effect.Restore.class)).containsExactly(new Effect.Restore(second));
    }

    @Test
    @DisplayName("rule 25: a snapshot that is not installed is acknowledged, or the leader would resend it forever")
    void olderSnapshotIsAcknowledged() {
        NodeHarness follower = NodeHarness.withLog(1, 1, 1, 1, 1);
        follower.receive(NodeHarness.append("n2", 1, 3, 1, 3));

        follower.receive(new Install("n2", 2, 4, new Snapshot(2, 1, MEMBERS, STATE)));

        assertThat(follower.sent(Appended.class))
                .as("the response, with the snapshot's index or the commit index")
                .singleElement()
                .isIn(new Appended("n1", 2, 4, true, 2), new Appended("n1", 2, 4, true, 3));
    }

    @Test
    @DisplayName("rule 25: a newer snapshot replaces the state")
    void newerSnapshotReplacesTheState() {
        NodeHarness follower = NodeHarness.withLog(1, 1);
        Snapshot snapshot = new Snapshot(5, 2, MEMBERS, STATE);

        follower.receive(new Install("n2", 2, 4, snapshot));

        assertThat(follower.last(Effect.Restore.class)).containsExactly(new Effect.Restore(snapshot));
        assertThat(follower.sent(Appended.class)).containsExactly(new Appended("n1", 2, 4, true, 5));
        assertThat(follower.node.status().commit()).isEqualTo(5);
    }

    @Test
    @DisplayName("rule 25: a snapshot of what is applied already is not installed")
    void olderSnapshotIsNotInstalled() {
        NodeHarness follower = NodeHarness.withLog(1, 1, 1, 1);
        follower.receive(NodeHarness.append("n2", 1, 3, 1, 3));

        follower.receive(new Install("n2", 1, 4, new Snapshot(2, 1, MEMBERS, STATE)));
        assertThat(follower.last(Effect.Restore.class)).isEmpty();

        follower.receive(new Install("n2", 1, 4, new Snapshot(3, 1, MEMBERS, STATE)));
        assertThat(follower.last(Effect.Restore.class)).isEmpty();
        assertThat(follower.node.status().commit()).isEqualTo(3);
    }

    @Test
    @DisplayName("rule 26: entries after the snapshot stay if the log has its last entry")
    void entriesAfterTheSnapshotStay() {
        NodeHarness follower = NodeHarness.withLog(2, 1, 2, 2);

        follower.receive(new Install("n2", 2, 4, new Snapshot(2, 2, MEMBERS, STATE)));

        assertThat(follower.node.status().log().lastIndex())
                .as("the last index")
                .isEqualTo(3);
    }

    @Test
    @DisplayName("rule 26: entries after the snapshot are deleted if the log conflicts with its last entry")
    void entriesAfterAConflictAreDeleted() {
        NodeHarness follower = NodeHarness.withLog(1, 1, 1, 1);
        Snapshot snapshot = new Snapshot(2, 2, MEMBERS, STATE);

        follower.receive(new Install("n2", 2, 4, snapshot));

        assertThat(follower.terms()).isEmpty();
        assertThat(follower.last(Effect.Save.class)).containsExactly(new Effect.Save(2, null, 3, List.of(), snapshot));
    }

    @Test
    void followerThatNeedsDeletedEntriesGetsTheSnapshot() {
        NodeHarness leader = NodeHarness.leader();
        leader.receive(NodeHarness.accepted("n2", 1, 1));
        leader.step(new Event.Compact(1, STATE));

        leader.receive(new Appended("n3", 1, 0, false, 0));
        assertThat(leader.sent(Install.class))
                .containsExactly(new Install("n1", 1, 0, new Snapshot(1, 1, MEMBERS, STATE)));

        leader.receive(new Appended("n3", 1, 0, false, 0));
        assertThat(leader.sent(Install.class))
                .as("while the first is on its way")
                .isEmpty();

        leader.step(new Event.Write(NodeHarness.command("c1", 1)));
        leader.receive(new Appended("n3", 1, 0, true, 1));
        assertThat(leader.sent(Append.class))
                .singleElement()
                .satisfies(append -> assertThat(append.entries()).hasSize(1));
    }

    @Test
    void uncommittedEntriesAreNotCompacted() {
        assertThat(NodeHarness.withLog(1, 1, 1).step(new Event.Compact(2, STATE)))
                .isEmpty();
    }

    @Test
    void compactionBeforeTheSnapshotIsIgnored() {
        assertThat(NodeHarness.withSnapshot(3, 1).step(new Event.Compact(2, STATE)))
                .isEmpty();
    }

    @Test
    void entriesInTheSnapshotAreNoConflict() {
        NodeHarness follower = NodeHarness.withLog(1, 1, 1, 1);
        follower.receive(NodeHarness.append("n2", 1, 3, 1, 3));
        follower.step(new Event.Compact(2, STATE));

        follower.receive(NodeHarness.append("n2", 1, 0, 0, 0, 1, 1));

        assertThat(follower.sent(Appended.class)).containsExactly(new Appended("n1", 1, 1, true, 2));
        assertThat(follower.terms()).containsExactly(1L);
    }
}
