package kvstore.cluster.lesson;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;
import kvstore.cluster.lesson.LessonNetwork.Work;
import kvstore.cluster.simulated.Group;
import kvstore.cluster.simulated.SimulatedNode;
import kvstore.cluster.v1.Member;
import kvstore.consensus.Configuration;
import kvstore.consensus.Peer;
import org.jspecify.annotations.Nullable;

/** Three voters and a learner on the course's Raft, with fault injection. Any number of nodes may be down at once. */
final class LessonGroup extends Group {
    private static final int VOTERS = 3;
    private static final int MAX_DELAY_NANOS = (int) TimeUnit.MILLISECONDS.toNanos(60);

    /** Events that a test counts to check that its histories exercise enough faults. */
    enum Incident {
        KILL,
        PARTITION,
        COPY,
        CHANGE,
        HAND_OVER,
        STEP_DOWN,
        /** One of the previous three operations failed, which is allowed while a node is down. */
        REFUSAL
    }

    private final LessonNetwork network = new LessonNetwork(simulation);
    private final Map<Incident, Integer> incidents;
    private final List<String> away = new ArrayList<>();
    private boolean operatorWaits;
    private int pendingFaults;

    /** @param incidents counters that this group increments */
    LessonGroup(long seed, Map<Incident, Integer> incidents) throws IOException {
        super(seed);
        this.incidents = incidents;
        List<Peer> peers = peers(VOTERS + 1);
        Configuration first = new Configuration(peers.subList(0, VOTERS), peers.subList(VOTERS, peers.size()));
        for (Peer peer : peers) {
            add(peer, machine -> network.start(peer, first, machine));
        }
        runUntil(() -> true);
    }

    /** Starts a node that belongs to no group yet. */
    void addStranger(Peer peer) throws IOException {
        add(peer, machine -> network.start(peer, new Configuration(List.of(), List.of()), machine));
    }

    LessonNetwork network() {
        return network;
    }

    @Override
    protected @Nullable String leader() {
        return nodes.keySet().stream()
                .filter(id -> network.member(id).leads())
                .max(Comparator.comparingLong(id -> network.member(id).term()))
                .orElse(null);
    }

    @Override
    protected boolean isUpToDate() {
        String id = pendingFaults == 0 && away.isEmpty() ? leader() : null;
        if (id == null) {
            return false;
        }
        LessonMember<?, ?> leader = network.member(id);
        return MembershipAtIndex.all(leader.configuration())
                .map(peer -> network.member(peer.id()))
                .allMatch(member -> member.term() == leader.term() && member.committed() == leader.lastIndex());
    }

    @Override
    protected void scheduleFault() {
        pendingFaults++;
        later(MAX_DELAY_NANOS, () -> {
            SimulatedNode node = likelyLeader();
            if (!away.contains(node.id())) {
                injectFault(node);
            }
            pendingFaults--;
        });
    }

    private void later(int maxNanos, Work work) {
        simulation.after(simulation.draw(maxNanos), work.unchecked());
    }

    private void injectFault(SimulatedNode node) throws IOException {
        GroupMember member = node.member();
        switch (simulation.draw(10)) {
            case 0 -> node.shortenLog();
            case 1, 2 -> leave(node, Incident.KILL, node::kill, node::start);
            case 3, 4, 5 ->
                leave(node, Incident.PARTITION, () -> network.cutOff(node.id()), () -> network.reconnect(node.id()));
            case 6, 7 -> operate(Incident.CHANGE, () -> member.configuration().change(otherVoters(member)));
            case 8 ->
                operate(
                        Incident.HAND_OVER,
                        () -> member.handOver(simulation.oneOf(member.members()).getId()));
            default -> operate(Incident.STEP_DOWN, member.configuration()::stepDown);
        }
    }

    /** The other nodes may truncate their logs meanwhile, so that the node needs a snapshot. */
    private void leave(SimulatedNode node, Incident incident, Work leaving, Work returning) throws IOException {
        count(incident, 1);
        away.add(node.id());
        leaving.run();
        later(3 * MAX_DELAY_NANOS, () -> {
            if (simulation.oneIn(3)) {
                shortenLogsBut(node);
            }
            returning.run();
            away.remove(node.id());
        });
    }

    void shortenLogsBut(SimulatedNode behind) throws IOException {
        for (SimulatedNode node : nodes.values()) {
            if (node != behind && node.isRunning()) {
                node.shortenLog();
            }
        }
    }

    /** Picks two to four voters; the other nodes are learners. */
    private Members otherVoters(GroupMember member) {
        List<Member> learners = new ArrayList<>(member.members());
        List<Member> voters = new ArrayList<>();
        for (int left = 2 + simulation.draw(learners.size() - 1); left > 0; left--) {
            voters.add(learners.remove(simulation.draw(learners.size())));
        }
        return new Members(voters, learners);
    }

    /** Runs one request at a time. Clients and other faults continue while it waits. */
    private void operate(Incident incident, Work request) {
        if (!operatorWaits) {
            operatorWaits = true;
            try {
                request.run();
                count(incident, 1);
            } catch (IOException refused) {
                count(Incident.REFUSAL, 1);
            }
            operatorWaits = false;
        }
    }

    private void count(Incident incident, int times) {
        incidents.merge(incident, times, Integer::sum);
    }

    @Override
    public void close() throws IOException {
        nodes.values().forEach(node -> count(Incident.COPY, node.copies()));
        try (network) {
            super.close();
        }
    }
}
