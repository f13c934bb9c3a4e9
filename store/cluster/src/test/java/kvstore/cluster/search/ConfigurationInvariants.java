package kvstore.cluster.search;

import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import kvstore.cluster.ratis.RatisInternals;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Compares each member's configuration with its log and with the committed entries. These checks fail long before a
 * write is lost. They share no code with the adapter. Thread-safe.
 */
final class ConfigurationInvariants {

    private final Trace trace;
    private final NavigableMap<Long, RaftConfiguration> committed = new ConcurrentSkipListMap<>();

    /** Configurations that a member has used without having them in its log, with a description of the use. */
    private final Map<RaftConfiguration, String> mustBeCommitted = new ConcurrentHashMap<>();

    private final Map<Network.Route, RaftConfiguration> lastCampaigns = new ConcurrentHashMap<>();

    ConfigurationInvariants(Trace trace) {
        this.trace = trace;
    }

    void committed(LogEntryProto entry) {
        if (entry.hasConfigurationEntry()) {
            committed.computeIfAbsent(entry.getIndex(), index -> LogProtoUtils.toRaftConfiguration(entry));
        }
    }

    void started(Replica replica) throws IOException {
        requireCurrent(replica, "restart");
        requireLoggedOrCommitted(replica, replica.ratis.getRaftConf(), "restarts");
    }

    /** A request is observed after it was sent, so a configuration counts only if it has lasted since the previous one. */
    @SuppressWarnings("ReferenceEquality") // Ratis replaces the object with every change
    void campaigns(Replica candidate, String voter) throws IOException {
        requireCurrent(candidate, "timeout");
        RaftConfiguration used = candidate.ratis.getRaftConf();
        if (lastCampaigns.put(new Network.Route(candidate.id, voter), used) == used
                && candidate.ratis.getInfo().isCandidate()) {
            requireLoggedOrCommitted(candidate, used, "campaigns");
        }
    }

    private void requireLoggedOrCommitted(Replica replica, RaftConfiguration used, String action) throws IOException {
        if (used.getLogEntryIndex() >= 0
                && !lastLogged(replica, Long.MAX_VALUE).equals(Optional.of(used))
                && used.equals(replica.ratis.getRaftConf())) {
            mustBeCommitted.put(used, replica.id + " " + action);
        }
    }

    void requireCurrent(Replica replica, String event) throws IOException {
        // The two may differ during another request, so a suspicion is confirmed between requests.
        if (staleness(replica).isPresent()) {
            RatisInternals.betweenAppends(replica.ratis, () -> staleness(replica))
                    .filter(found -> replica.isUp())
                    .ifPresent(found -> trace.violate(
                            "the configuration of " + replica.id + " is " + found + "; last event: " + event));
        }
    }

    private Optional<String> staleness(Replica replica) throws IOException {
        synchronized (replica.ratis) { // a leader appends and adopts a configuration under this lock
            Optional<RaftConfiguration> logged = lastLogged(replica, Long.MAX_VALUE);
            return logged.or(() -> lastInSnapshot(replica))
                    .filter(due -> isOlder(replica.ratis.getRaftConf(), due))
                    .map(due -> "older than its " + (logged.isPresent() ? "log" : "snapshot") + ", which has "
                            + Replica.describe(due));
        }
    }

    /** Other members at the same index come from an entry that has been overwritten. */
    private static boolean isOlder(RaftConfiguration used, RaftConfiguration due) {
        return used.getLogEntryIndex() == due.getLogEntryIndex()
                ? !Replica.describe(used).equals(Replica.describe(due))
                : used.getLogEntryIndex() < due.getLogEntryIndex();
    }

    private Optional<RaftConfiguration> lastInSnapshot(Replica replica) {
        return Optional.ofNullable(
                        committed.floorEntry(replica.ratis.getRaftLog().getSnapshotIndex()))
                .map(Map.Entry::getValue);
    }

    private static Optional<RaftConfiguration> lastLogged(Replica replica, long beforeTerm) throws IOException {
        RaftLog log = replica.ratis.getRaftLog();
        for (long index = log.getNextIndex() - 1; index >= Math.max(0, log.getStartIndex()); index--) {
            LogEntryProto entry = log.get(index);
            if (entry != null && entry.hasConfigurationEntry() && entry.getTerm() < beforeTerm) {
                return Optional.of(LogProtoUtils.toRaftConfiguration(entry));
            }
        }
        return Optional.empty();
    }

    /** A new leader leaves joint consensus at once. Unless that entry is committed, the old voters can still elect another. */
    void elected(Replica leader, long term) throws IOException {
        Optional<RaftConfiguration> joint =
                lastLogged(leader, term).filter(last -> !last.getPreviousPeers().isEmpty());
        if (joint.isPresent()) {
            trace.count(Coverage.ELECTION_DURING_A_CHANGE);
            int majorities = joint.get().getPreviousPeers().size() / 2
                    + joint.get().getCurrentPeers().size() / 2
                    + 2;
            if (majorities <= joint.get().getAllPeers().size()
                    && !committed.containsKey(joint.get().getLogEntryIndex())) {
                trace.violate(
                        "two disjoint quorums exist, because " + leader.id + " skips " + Replica.describe(joint.get()));
            }
        }
    }

    void finish() {
        mustBeCommitted.forEach((used, use) -> {
            if (!used.equals(committed.get(used.getLogEntryIndex()))) {
                trace.violate(use + " with a configuration that is neither in its log nor committed: "
                        + Replica.describe(used));
            }
        });
    }
}
