package kvstore.cluster.placement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.hashing.ReplicaHost;
import kvstore.hashing.ReplicaPlacement;
import kvstore.net.Slots;

/** Creates the initial shards and their placement. */
public final class NewGroups {
    /** Enough shards to spread over several nodes, and few enough for two processors. */
    public static final int DEFAULT_COUNT = 8;

    /** All shards start on the voters, and each replica has its own threads, sockets and log. */
    private static final int MAX_COUNT = 32;

    /** The number of shards that start at the same placement version. */
    private static final int AT_ONCE = 2;

    private NewGroups() {}

    /** Throws {@link IllegalArgumentException} unless a cluster can have this many shards. */
    public static void checkCount(int count) {
        if (count < 2 || count > MAX_COUNT) {
            throw new IllegalArgumentException("a cluster has 2 to " + MAX_COUNT + " shards, not " + count);
        }
    }

    /**
     * Returns the shards, which start incrementally. Only a quorum of the voters is sure to have the data, so each
     * shard starts on enough voters for those with the data to form a quorum of the shard too. With five voters that is
     * all of them; the surplus replicas are removed later.
     *
     * @param holders the same nodes as {@code voters}
     * @param copies the replication factor
     * @param count the number of shards, whose sizes differ by at most one slot
     */
    static List<PlacedGroup> on(List<Member> voters, List<ReplicaHost> holders, int copies, int count) {
        List<List<String>> placed = Collections.nCopies(count, List.of());
        for (Optional<List<List<String>>> next = ReplicaPlacement.next(placed, holders, copies);
                next.isPresent();
                next = ReplicaPlacement.next(placed, holders, copies)) {
            placed = next.get();
        }
        int mayMissIt = (voters.size() - 1) / 2;
        int begin = Math.max(copies, 2 * mayMissIt + 1);
        List<PlacedGroup> made = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int from = i * Slots.COUNT / count;
            int to = (i + 1) * Slots.COUNT / count;
            made.add(PlacedGroup.newBuilder()
                    .setGroup(UUID.randomUUID().toString())
                    .setFirstSlot(from)
                    .setSlots(to - from)
                    .setBeginsWith(i / AT_ONCE + 1)
                    .addAllNodes(placed.get(i))
                    .addAllFirstMembers(leaderFirst(voters, placed.get(i)).subList(0, Math.min(begin, voters.size())))
                    .build());
        }
        return made;
    }

    /**
     * Orders the voters with the intended leader first, because the first member is the first to stand for election.
     */
    private static List<Member> leaderFirst(List<Member> voters, List<String> nodes) {
        return voters.stream()
                .sorted(Comparator.comparingInt(
                        voter -> nodes.contains(voter.getId()) ? nodes.indexOf(voter.getId()) : nodes.size()))
                .toList();
    }
}
