package kvstore.cluster.search;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import kvstore.cluster.group.Members;
import kvstore.cluster.v1.Member;

/** Changes the membership at random, as replica moves, joins, removals and voter swaps do. */
final class Operator {

    private final Group group;
    private final Random random;

    /** Whether a node without a vote stays a learner, as in the metadata group. Otherwise it leaves, as in a shard. */
    private final boolean keepsLearners;

    Operator(Group group, Random random, boolean keepsLearners) {
        this.group = group;
        this.random = random;
        this.keepsLearners = keepsLearners;
    }

    /** Attempts one change, and blocks until it has completed or failed. */
    void change() throws Exception {
        Optional<Replica> found = group.leader().filter(group.clients::commits);
        if (found.isEmpty() || found.get().member.configuration().isChanging()) {
            return;
        }
        Replica leader = found.get();
        Members before = leader.member.configuration().members();
        Members wanted = choose(leader, before);
        if (wanted.equals(before) || !leader.leads()) {
            return;
        }
        for (Member member : wanted.all()) {
            if (!before.has(member.getId())) {
                prepare(group.node(member.getId()));
            }
        }
        group.trace.add(leader.id + " changes to " + ids(wanted.voters()) + "+" + ids(wanted.learners()));
        Queue<Members> steps = new ArrayDeque<>(List.of(wanted));
        try {
            leader.hosted.voters().change(current -> Optional.ofNullable(steps.poll()));
            group.trace.count(Coverage.COMPLETED_CHANGE);
        } catch (IOException e) {
            group.trace.add("the change fails with " + e.getClass().getSimpleName());
        } catch (RuntimeException e) {
            if (leader.isUp()) {
                throw e;
            }
        }
    }

    /** Adds a voter, removes one, or does both. The leader stays, as do at least three voters. */
    private Members choose(Replica leader, Members before) {
        List<Member> voters = new ArrayList<>(before.voters());
        List<Member> learners = new ArrayList<>(before.learners());
        List<Member> shuffled =
                new ArrayList<>(group.nodes.stream().map(node -> node.self).toList());
        Collections.shuffle(shuffled, random);
        Optional<Member> added = shuffled.stream()
                .filter(member -> !voters.contains(member) && group.network.works(leader.id, member.getId()))
                .findFirst()
                .filter(member -> voters.size() == Group.FIRST_VOTERS || random.nextInt(3) == 0);
        Member removed = shuffled.stream()
                .filter(member -> voters.contains(member) && !member.getId().equals(leader.id))
                .findFirst()
                .orElseThrow();
        if (added.isPresent() && keepsLearners && !learners.remove(added.get())) {
            return before.with(added.get());
        }
        added.ifPresent(voters::add);
        if (voters.size() > Group.FIRST_VOTERS && (added.isEmpty() || random.nextInt(4) > 0)) {
            voters.remove(removed);
            if (keepsLearners) {
                learners.add(removed);
            }
        }
        return new Members(voters, learners);
    }

    /** A node may or may not have deleted its removed replica by the time it is added again. */
    private void prepare(Node node) throws Exception {
        if (node.replica().filter(replica -> replica.member.applied() >= 0).isPresent()) {
            if (!keepsLearners && random.nextInt(3) == 0) {
                node.recreate();
            } else {
                group.trace.count(Coverage.REPLICA_ADDED_BACK);
            }
        }
    }

    private static List<String> ids(List<Member> members) {
        return members.stream().map(Member::getId).sorted().toList();
    }
}
