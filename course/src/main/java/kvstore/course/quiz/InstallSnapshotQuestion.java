package kvstore.course.quiz;

import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;
import kvstore.raft.Members;
import kvstore.raft.Message.Append;
import kvstore.raft.Message.Install;
import kvstore.raft.RaftNode;
import kvstore.raft.Snapshot;

/** Asks which log entries a follower keeps when it receives a snapshot. */
final class InstallSnapshotQuestion implements QuestionKind {
    private static final List<Long> LOG = List.of(1L, 1L, 2L, 2L, 2L);

    @Override
    public String title() {
        return "a snapshot that arrives";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int applied = 1 + random.nextInt(2);
        int index = 1 + random.nextInt(4);
        boolean known = random.nextBoolean();
        long term = known || index <= applied ? LOG.get(index - 1) : 3;
        String all = RaftFixture.shown(LOG);
        String laterEntries = RaftFixture.shown(LOG.subList(index, LOG.size()));
        return Question.choice(
                List.of(
                        "A follower has entries of the terms " + all + " in its log, and has applied the first "
                                + (applied == 1 ? "one." : applied + "."),
                        "The leader of term 3 sends a snapshot. Its last entry has index " + index + " and term " + term
                                + "."),
                "Of which terms are the entries in the follower's log then?",
                List.of(
                        new CandidateAnswer(
                                all,
                                "An older snapshot is ignored: the follower has applied all that it contains. It is a"
                                        + " message that was delayed. Only a newer snapshot replaces entries."),
                        new CandidateAnswer(
                                laterEntries,
                                "The follower has the last entry of the snapshot, so its log is the same up to there. The"
                                        + " entries after it stay, because the leader may have counted them."),
                        new CandidateAnswer(
                                "none",
                                "If the log has another entry at the index of the snapshot's last one, what follows is"
                                        + " another leader's too, and is deleted. Otherwise the entries after it stay.")),
                random,
                () -> run(applied, index, term),
                AnswerExplanation.of(Promise.P20, Chapters.RAFT_SNAPSHOTS));
    }

    private static Observation run(int applied, int index, long term) {
        RaftNode follower = RaftFixture.alone(RaftFixture.stored(3, 2, LOG));
        RaftFixture.receive(follower, new Append("n2", 2, 1, LOG.size(), 2, List.of(), applied));
        Snapshot snapshot = new Snapshot(index, term, Members.of(RaftFixture.names(3)), new byte[0]);
        RaftFixture.receive(follower, new Install("n3", 3, 1, snapshot));
        String log = RaftFixture.shown(follower.status().log());
        return new Observation(
                log,
                List.of(
                        "entries in its log: " + log,
                        "it has applied all up to " + follower.status().commit()));
    }
}
