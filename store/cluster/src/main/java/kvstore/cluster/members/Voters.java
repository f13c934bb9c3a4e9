package kvstore.cluster.members;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.group.GroupConfiguration;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;
import kvstore.cluster.health.LeaderRule;
import kvstore.cluster.peers.Housekeeping;
import kvstore.cluster.peers.Leadership;
import kvstore.cluster.peers.Neighbour;
import kvstore.cluster.peers.Neighbours;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.consensus.MemberUnreachableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leader-side membership changes. Each step must pass the {@link StepRule}, and ends if its new member makes no progress.
 * Thread-safe; changes are serialized.
 */
public final class Voters {
    private static final Logger LOG = LoggerFactory.getLogger(Voters.class);

    private static final long POLL_MILLIS = 20;

    private final GroupMember member;
    private final GroupConfiguration configuration;
    private final Neighbours neighbours;
    private final Leadership leadership;
    private final ReentrantLock changing = new ReentrantLock(true);

    public Voters(GroupMember member, Neighbours neighbours, Leadership leadership) {
        this.member = member;
        this.configuration = member.configuration();
        this.neighbours = neighbours;
        this.leadership = leadership;
    }

    public Members members() {
        return configuration.members();
    }

    /**
     * Returns the member with that ID or name. If there is none or several, throws an exception that lists the
     * candidates.
     */
    public Member named(String node) {
        return named(members().all(), node);
    }

    static Member named(List<Member> all, String node) {
        Optional<Member> byId =
                all.stream().filter(known -> known.getId().equals(node)).findFirst();
        if (byId.isPresent()) {
            return byId.get();
        }
        List<Member> found = all.stream()
                .filter(known -> NodeIds.nameOf(known.getId()).equals(node))
                .toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("there is no node '" + node + "', only "
                    + all.stream().map(known -> NodeIds.nameOf(known.getId())).collect(Collectors.joining(", ")));
        }
        if (found.size() > 1) {
            throw new IllegalArgumentException("several nodes are called " + node + "; use the id of one: "
                    + found.stream()
                            .map(known -> known.getId() + " at " + known.getAddress())
                            .collect(Collectors.joining(", ")));
        }
        return found.get(0);
    }

    /**
     * Returns the {@linkplain Neighbours#present present} peers that could vote now: the voters that count for a quorum, and
     * the learners that may be promoted.
     */
    public Set<String> working() throws IOException {
        Set<String> working = new HashSet<>(neighbours.present());
        Members members = members();
        working.retainAll(peersWhere(peer -> members.isVoter(peer.member().getId())
                ? peer.health().countsForQuorum()
                : peer.health().isIntact()));
        return working;
    }

    private Set<String> peersWhere(Predicate<Neighbour> test) {
        return neighbours.current().stream()
                .filter(test)
                .map(peer -> peer.member().getId())
                .collect(Collectors.toSet());
    }

    public Leadership leadership() {
        return leadership;
    }

    /** Chooses the learners that become voters. */
    @FunctionalInterface
    public interface PromotionPolicy {
        /**
         * Returns the membership with one more voter; empty if no learner should be promoted now.
         *
         * @param ready the nodes that could vote immediately, in order of preference
         */
        Optional<Members> nextPromotion(Members now, Collection<String> ready);
    }

    /** Computes the next configuration; empty when the change is complete. */
    @FunctionalInterface
    public interface Step {
        Optional<Members> after(Members now) throws IOException;
    }

    /**
     * Changes the membership step by step. After an interruption at any point, the group still works and the steps can
     * be rerun.
     *
     * <p>If a learner is promoted, leadership moves to another node afterwards.
     */
    public void change(Step steps) throws IOException {
        changing.lock();
        try {
            changeAlone(steps);
        } finally {
            changing.unlock();
        }
    }

    private void changeAlone(Step steps) throws IOException {
        Members before = members();
        boolean promoted = false;
        try {
            member.writeNothing(); // a group that was never written to has no state to transfer
            Members now = members();
            for (Optional<Members> next = steps.after(now); next.isPresent(); next = steps.after(now)) {
                awaitWorkingQuorum(now, next.get());
                take(now, next.get());
                promoted |= hasVoterAmong(now.learners(), next.get());
                now = members();
            }
        } catch (MemberUnreachableException e) {
            promoted |= !members().learners().isEmpty();
            throw e;
        } finally {
            if (promoted) {
                renewLeader(before);
            }
        }
    }

    /** The evidence is a recent entry, because a disk that hangs goes unnoticed until it has to store one. */
    private void awaitWorkingQuorum(Members now, Members next) throws IOException {
        long index = member.applied();
        long started = System.nanoTime();
        long timeoutNanos = LeaderRule.resignationDelay(member.timing()).toNanos();
        while (true) {
            Set<String> working = new HashSet<>(neighbours.storedUpTo(index, started));
            working.add(neighbours.selfId());
            Optional<String> obstacle = StepRule.obstacle(now, next, working);
            if (obstacle.isEmpty()) {
                return;
            }
            working.addAll(peersWhere(peer -> peer.health().countsForQuorum()));
            boolean isHopeless = StepRule.obstacle(now, next, working).isPresent();
            if (isHopeless || System.nanoTime() - started > timeoutNanos) {
                throw new IOException(obstacle.get() + "; check 'kv cluster status', and try again");
            }
            neighbours.look();
            RetryDelay.millis(POLL_MILLIS, "the voters had stored the log");
        }
    }

    private void take(Members now, Members next) throws IOException {
        Optional<Member> newcomer =
                next.all().stream().filter(node -> !now.has(node.getId())).findFirst();
        if (newcomer.isPresent()) {
            add(newcomer.get(), next);
        } else {
            configuration.change(next);
        }
    }

    /** Gives up on a newcomer that makes no progress, because all other changes wait meanwhile. */
    private void add(Member newcomer, Members next) throws IOException {
        String id = newcomer.getId();
        long snapshotBytes =
                member.use(store -> store.stats().value("table_size").orElseThrow());
        CatchUpProgress progress =
                new CatchUpProgress(member.group(), snapshotBytes, member.timing(), System::nanoTime);
        AtomicReference<String> abandoned = new AtomicReference<>("");
        try (Housekeeping watch = new Housekeeping(LOG::warn)) {
            watch.repeat("cannot check the progress of " + NodeIds.nameOf(id), () -> {
                Optional<String> reason = progress.observe(NodeStatuses.of(List.of(newcomer), member.contacts())
                        .getOrDefault(id, NodeStatus.getDefaultInstance()));
                if (reason.isPresent()) {
                    abandoned.set(reason.get());
                    configuration.abandonCatchUp(id);
                }
            });
            configuration.change(next);
        } catch (MemberUnreachableException e) {
            String reason = String.valueOf(abandoned.get());
            if (reason.isEmpty()) {
                throw e;
            }
            throw new StalledJoinException(id, reason, e);
        }
    }

    private static boolean hasVoterAmong(List<Member> learners, Members next) {
        return learners.stream().anyMatch(learner -> next.isVoter(learner.getId()));
    }

    /**
     * Promotes learners until the number of voters is odd. Call periodically, because a previous leader may not have
     * finished.
     */
    public void complete(PromotionPolicy policy) throws IOException {
        List<String> learners = members().learners().stream().map(Member::getId).toList();
        if (member.leads() && policy.nextPromotion(members(), learners).isPresent() && !changing.isLocked()) {
            Set<String> working = working();
            if (policy.nextPromotion(members(), working).isPresent()) {
                changeUnlessBusy(now -> policy.nextPromotion(now, working));
            }
        }
    }

    /** Like {@link #change}, but does nothing while another change is in progress, which may take hours. */
    public void changeUnlessBusy(Step steps) throws IOException {
        if (changing.tryLock()) {
            try {
                changeAlone(steps);
            } finally {
                changing.unlock();
            }
        }
    }

    /**
     * Forces a leader change. Ratis treats learners as full members only under a leader later than the one that added
     * them: if another node failed to join, this leader would stop replicating to them. A node added as a voter is a
     * full member at once.
     *
     * @param before its voters are preferred, because a new node does not know the zones of unreachable nodes
     */
    private void renewLeader(Members before) {
        try {
            if (leadership.transfer(any -> true, before::isVoter).isEmpty()) {
                configuration.stepDown();
            }
        } catch (IOException e) {
            LOG.warn("the members have changed, and the same node leads still: {}", e.getMessage());
        }
    }
}
