package kvstore.cluster.hosting;

import static kvstore.cluster.contacts.TimingOption.CHECKSUM_INTERVAL;
import static kvstore.cluster.contacts.TimingOption.CHECKSUM_RETRY_DELAY;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.peers.LeaderOnly;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.v1.Checksum;
import kvstore.cluster.v1.TakeChecksumReply;
import kvstore.cluster.v1.TakeChecksumRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's periodic comparison of all replicas' checksums. If memory corruption or a bug makes replicas diverge,
 * the operator must be alerted before the wrong replica serves reads.
 *
 * <p><b>Threads.</b> One thread at a time runs the check; any thread may read.
 */
public final class ConsistencyCheck {
    private static final Logger LOG = LoggerFactory.getLogger(ConsistencyCheck.class);

    private final GroupMember member;
    private final LeaderOnly leader;
    private long lastNanos = System.nanoTime();
    private long triedNanos = lastNanos;
    private long compared;
    private volatile String trouble = "";

    ConsistencyCheck(GroupMember member, LeaderOnly leader) {
        this.member = member;
        this.leader = leader;
    }

    /** Makes all replicas compute a checksum of their data. */
    public TakeChecksumReply take(TakeChecksumRequest request) throws IOException {
        return leader.run(
                "cannot compare the replicas",
                request.getForwarded(),
                () -> TakeChecksumReply.newBuilder()
                        .setIndex(member.takeChecksum().join())
                        .build(),
                leading -> leading.takeChecksum(
                        request.toBuilder().setForwarded(true).build()));
    }

    /** Starts or evaluates a check if one is due. Call periodically. */
    void look() {
        if (!member.leads()) {
            return;
        }
        if (member.timing().hasElapsed(CHECKSUM_INTERVAL, lastNanos)) {
            lastNanos = System.nanoTime();
            var _ = member.takeChecksum();
        }
        Checksum own = member.checksum();
        if (own.getIndex() > compared && member.timing().hasElapsed(CHECKSUM_RETRY_DELAY, triedNanos)) {
            compare(own);
            triedNanos = System.nanoTime();
        }
    }

    private void compare(Checksum own) {
        Map<String, Checksum> checksums = NodeStatuses.of(member.members(), member.contacts()).values().stream()
                .flatMap(node -> node.getGroupsList().stream()
                        .filter(group -> group.getGroup().equals(member.group()))
                        .map(group -> Map.entry(NodeIds.nameOf(node.getNode()), group.getChecksum())))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, other) -> one));
        boolean all = checksums.size() == member.members().size()
                && checksums.values().stream().allMatch(checksum -> checksum.getIndex() == own.getIndex());
        if (!all) {
            return; // a replica is unfinished or unreachable: retry on the next run
        }
        compared = own.getIndex();
        trouble = difference(checksums);
        if (!trouble.isEmpty()) {
            LOG.error(trouble);
        }
    }

    /**
     * Describes the divergence; empty if all checksums match. Replicas are declared wrong only if a majority agrees.
     */
    static String difference(Map<String, Checksum> found) {
        Map<Checksum, List<String>> equal = new TreeMap<>(found)
                .entrySet().stream()
                        .collect(Collectors.groupingBy(
                                Map.Entry::getValue,
                                LinkedHashMap::new,
                                Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
        if (equal.size() <= 1) {
            return "";
        }
        Optional<List<String>> right = equal.values().stream()
                .filter(nodes -> nodes.size() * 2 > found.size())
                .findFirst();
        if (right.isEmpty()) {
            return "the data of "
                    + equal.values().stream()
                            .map(ConsistencyCheck::list)
                            .collect(Collectors.joining(", and from those of "))
                            .replaceFirst(", and from", " differ from")
                    + ", and no majority says which are right; replace none of these nodes, and keep a copy of their"
                    + " directories";
        }
        List<String> wrong = new TreeSet<>(found.keySet())
                .stream().filter(name -> !right.get().contains(name)).toList();
        return "the data of " + list(wrong) + " differ from those of " + list(right.get()) + "; 'kv cluster replace "
                + wrong.get(0) + "' rebuilds its replica from theirs";
    }

    private static String list(List<String> names) {
        return String.join(", ", names).replaceFirst(", (?=[^,]*$)", " and ");
    }

    public String trouble() {
        return trouble;
    }
}
