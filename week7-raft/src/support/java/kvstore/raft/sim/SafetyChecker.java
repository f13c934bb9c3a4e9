package kvstore.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kvstore.raft.Effect;
import kvstore.raft.Entry;
import kvstore.raft.Log;
import kvstore.raft.Members;
import kvstore.raft.Role;
import kvstore.raft.Snapshot;
import kvstore.raft.Status;
import org.jspecify.annotations.Nullable;

/**
 * An incremental checker for the safety properties in Figure 3 of the paper. Each check examines only the latest change
 * and relies on earlier checks by induction. For example, if every entry has only ever had one predecessor, two logs
 * with the same last entry are identical.
 */
final class SafetyChecker {
    /** An entry and the term of its predecessor, which must be the same in every log. */
    private record SavedEntry(Entry entry, long previousTerm) {}

    /** A committed entry, the term in which it was committed, and the state hash and membership after applying it. */
    private record Committed(Entry entry, long term, long stateHash, Members members) {}

    /** A leader's term and last log entry after its latest step. */
    private record LeaderPosition(long term, long lastIndex, long lastTerm) {}

    private final List<Host> hosts;
    private final SortedMap<Long, String> leaderByTerm = new TreeMap<>();
    private final SortedMap<String, LeaderPosition> leaderPositions = new TreeMap<>();
    private final SortedMap<String, Long> appliedIndexes = new TreeMap<>();
    private final SortedMap<Long, SortedMap<Long, SavedEntry>> savedByIndexAndTerm = new TreeMap<>();
    private final List<Committed> committed = new ArrayList<>();
    private Members committedMembers;
    private Members quorum;
    private boolean disksChanged;
    private @Nullable Failure failure;

    SafetyChecker(List<Host> hosts, Members first) {
        this.hosts = hosts;
        this.committedMembers = first;
        this.quorum = first;
    }

    Optional<Failure> failure() {
        return Optional.ofNullable(failure);
    }

    void fail(Check check, String text) {
        failure = failure == null ? new Failure(check, text) : failure;
    }

    int leaderCount() {
        return leaderByTerm.size();
    }

    void started(Host host) {
        Snapshot snapshot = host.disk().load().snapshot();
        restored(host, snapshot);
    }

    void stopped(Host host) {
        leaderPositions.remove(host.name());
        disksChanged = true;
    }

    void done(Host host, Effect effect) {
        switch (effect) {
            case Effect.Save save -> {
                disksChanged = true;
                saved(host, save);
            }
            case Effect.Apply(Entry entry) -> applied(host, entry);
            case Effect.Restore(Snapshot snapshot) -> restored(host, snapshot);
            case Effect.Send _, Effect.Answer _, Effect.Because _ -> {}
        }
    }

    /** Called after a host has performed all effects of an event. */
    void stepped(Host host) {
        Status status = host.status();
        if (status == null || status.role() != Role.LEADER) {
            leaderPositions.remove(host.name());
        } else {
            Log log = status.log();
            LeaderPosition before = leaderPositions.put(
                    host.name(), new LeaderPosition(status.term(), log.lastIndex(), log.lastTerm()));
            if (before == null || before.term() != status.term()) {
                elected(host, status);
            } else if (log.lastIndex() < before.lastIndex() || !log.has(before.lastIndex(), before.lastTerm())) {
                fail(
                        Check.LEADER_APPEND_ONLY,
                        host.name() + " leads term " + status.term() + ", and has deleted entry " + before.lastIndex());
            }
        }
        if (disksChanged) {
            disksChanged = false;
            checkDisks();
        }
    }

    private void elected(Host host, Status status) {
        String other = leaderByTerm.putIfAbsent(status.term(), host.name());
        if (other != null && !other.equals(host.name())) {
            fail(Check.ELECTION_SAFETY, host.name() + " leads term " + status.term() + ", and so does " + other);
        }
        for (Committed commit : committed) {
            checkLeaderHas(host, status, commit);
        }
    }

    /**
     * Checks leader completeness. Exempts a belatedly elected leader of an earlier term, which may lack the entry but
     * cannot commit anything.
     */
    private void checkLeaderHas(Host host, Status status, Committed commit) {
        Entry entry = commit.entry();
        if (status.term() > commit.term() && !status.log().has(entry.index(), entry.term())) {
            fail(
                    Check.LEADER_COMPLETENESS,
                    host.name() + " leads term " + status.term() + " without " + describe(entry)
                            + ", which is committed");
        }
    }

    private void saved(Host host, Effect.Save save) {
        if (save.snapshot() != null) {
            checkSnapshot(host, save.snapshot());
        }
        if (save.entries().isEmpty()) {
            return;
        }
        long previousTerm = host.disk().termAt(save.from() - 1);
        for (Entry entry : save.entries()) {
            SavedEntry now = new SavedEntry(entry, previousTerm);
            SavedEntry earlier = savedByIndexAndTerm
                    .computeIfAbsent(entry.index(), index -> new TreeMap<>())
                    .putIfAbsent(entry.term(), now);
            if (earlier != null && !earlier.equals(now)) {
                fail(
                        Check.LOG_MATCHING,
                        describe(entry) + " of term " + entry.term() + " comes after term " + previousTerm + " on "
                                + host.name() + ", and after term " + earlier.previousTerm() + " elsewhere");
            }
            previousTerm = entry.term();
        }
    }

    /** Compares a snapshot with the committed history, because the node's own log may lack the initial membership. */
    private void checkSnapshot(Host host, Snapshot snapshot) {
        Committed last = committed.get((int) snapshot.index() - 1);
        if (snapshot.term() != last.entry().term() || !snapshot.members().equals(last.members())) {
            fail(
                    Check.SNAPSHOT_INTEGRITY,
                    host.name() + " saves a snapshot of entry " + snapshot.index() + " with "
                            + describe(snapshot.term(), snapshot.members()) + " instead of "
                            + describe(last.entry().term(), last.members()));
        }
    }

    private void applied(Host host, Entry entry) {
        long index = entry.index();
        if (appliedIndexes.getOrDefault(host.name(), 0L) + 1 != index || index > committed.size() + 1) {
            fail(Check.STATE_MACHINE_SAFETY, host.name() + " applies " + describe(entry) + " out of order");
            return;
        }
        appliedIndexes.put(host.name(), index);
        Status status = host.status();
        Committed now = new Committed(
                entry,
                status == null ? 0 : status.term(),
                host.state().contentsHash(),
                Objects.requireNonNullElse(entry.members(), committedMembers));
        if (index > committed.size()) {
            committed.add(now);
            committedMembers = now.members();
            quorum = host.disk().members();
            disksChanged = true;
            checkLaterLeaders(now);
            return;
        }
        Committed first = committed.get((int) index - 1);
        if (!first.entry().equals(entry)) {
            fail(
                    Check.STATE_MACHINE_SAFETY,
                    host.name() + " applies " + describe(entry) + " of term " + entry.term() + ", and others "
                            + describe(first.entry()) + " of term "
                            + first.entry().term());
        } else if (first.stateHash() != now.stateHash()) {
            fail(
                    Check.STATE_MACHINE_SAFETY,
                    host.name() + " has another state after " + describe(entry) + " than others");
        }
    }

    private void checkLaterLeaders(Committed commit) {
        for (Host host : hosts) {
            Status status = host.status();
            if (status != null && status.role() == Role.LEADER) {
                checkLeaderHas(host, status, commit);
            }
        }
    }

    private void restored(Host host, Snapshot snapshot) {
        appliedIndexes.put(host.name(), snapshot.index());
        long expected = snapshot.index() == 0
                ? 0
                : committed.get((int) snapshot.index() - 1).stateHash();
        if (host.state().contentsHash() != expected) {
            fail(
                    Check.STATE_MACHINE_SAFETY,
                    host.name() + " has another state after the snapshot of entry " + snapshot.index()
                            + " than others after that entry");
        }
    }

    /**
     * Checks that a majority has persisted the last committed entry, which implies the same for all earlier entries.
     */
    private void checkDisks() {
        if (!committed.isEmpty()) {
            Entry last = committed.get(committed.size() - 1).entry();
            checkDisks(last, quorum.voters());
            checkDisks(last, quorum.next());
        }
    }

    private void checkDisks(Entry entry, List<String> voters) {
        int count = 0;
        for (Host host : hosts) {
            count += isOnDisk(host, entry, voters) ? 1 : 0;
        }
        if (!voters.isEmpty() && count <= voters.size() / 2) {
            String having = hosts.stream()
                    .filter(host -> isOnDisk(host, entry, voters))
                    .map(Host::name)
                    .collect(Collectors.joining(" and "));
            fail(
                    Check.LEADER_COMPLETENESS,
                    describe(entry) + " is committed, and of " + String.join(", ", voters)
                            + (count == 0 ? " none" : " only " + having) + (count > 1 ? " have" : " has")
                            + " it on disk");
        }
    }

    private static boolean isOnDisk(Host host, Entry entry, List<String> voters) {
        return voters.contains(host.name()) && host.disk().has(entry.index(), entry.term());
    }

    private static String describe(long term, Members members) {
        return "term " + term + " and members " + members.voters()
                + (members.isJoint() ? " and " + members.next() : "");
    }

    /** Formats an entry like {@code x=1}, or like {@code entry 3} if it is a no-op. */
    static String describe(Entry entry) {
        return EntryText.of(entry).orElse("entry " + entry.index());
    }
}
