package kvstore.cluster.simulated;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kvstore.consensus.Configuration;
import kvstore.consensus.Peer;
import org.jspecify.annotations.Nullable;

/**
 * The agreed state of a group: the committed entries and the leader. An entry is added once a majority has it, so it is
 * never lost. Each member learns of this state after its own delay.
 */
final class SimulatedLog {
    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, SimulatedMember<?, ?>> members = new TreeMap<>();
    private Configuration configuration;
    private long term;
    private @Nullable String leader;

    SimulatedLog(List<Peer> voters) {
        this.configuration = new Configuration(voters, List.of());
    }

    /** @param content {@code null} for an internal entry */
    record Entry(long term, @Nullable ByteString content) {}

    /** Makes a member the leader, and appends the first entry of its term. */
    void elect(String id) {
        term++;
        leader = id;
        append(new Entry(term, null));
    }

    /** Ends the leadership of a member that has stopped. */
    void end(String id) {
        leader = id.equals(leader) ? null : leader;
    }

    /** Returns whether a member is the actual leader rather than a deposed one. */
    boolean isLedBy(String id, long since) {
        return since == term && id.equals(leader);
    }

    /** Returns the actual leader, or {@code null} if there is none. */
    @Nullable
    String leader() {
        return leader;
    }

    /** Returns whether a majority of the voters is running and connected. */
    boolean hasQuorum() {
        return configuration.voters().stream()
                        .filter(voter -> isConnected(voter.id()))
                        .count()
                > configuration.voters().size() / 2;
    }

    boolean isConnected(@Nullable String id) {
        SimulatedMember<?, ?> member = member(id);
        return member != null && member.isAlive() && !member.isCutOff();
    }

    long term() {
        return term;
    }

    long append(Entry entry) {
        entries.add(entry);
        members.values().forEach(SimulatedMember::wake);
        return last();
    }

    Entry entry(long index) {
        return entries.get((int) index);
    }

    /** The index of the last entry. */
    long last() {
        return entries.size() - 1L;
    }

    /** Returns the highest index that a member has applied. In Raft, the leader's commit index is never lower. */
    long lastApplied() {
        return members.values().stream()
                .mapToLong(SimulatedMember::committed)
                .max()
                .orElse(-1);
    }

    /** The first entry of the present leader. */
    long beginningOfTerm() {
        long first = last();
        while (first > 0 && entry(first - 1).term() == term) {
            first--;
        }
        return first;
    }

    Configuration configuration() {
        return configuration;
    }

    void change(Configuration wanted) {
        configuration = wanted;
        append(new Entry(term, null));
    }

    /** Registers the member, replacing an earlier one with its id. */
    void join(SimulatedMember<?, ?> member) {
        members.put(member.self().id(), member);
    }

    @Nullable
    SimulatedMember<?, ?> member(@Nullable String id) {
        return id == null ? null : members.get(id);
    }
}
