package kvstore.cluster.members;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.HeardNode;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;

/**
 * Detects clones: nodes that run from copies of one directory. Both would vote under the same ID, which could cause
 * split brain and lose acknowledged writes. The one that the peers can reach continues.
 */
public final class CloneDetector {

    private static final int SILENT_MILLIS = 1_500;
    private static final long PAUSE_MILLIS = 200;

    /** Advises no deletion, because the directory that was started second may be the one with the newer data. */
    private static final String ADVICE =
            " has a copy of its directory; a node must not run twice. Leave the copy stopped; to add a node, use an empty directory and --join";

    private CloneDetector() {}

    /**
     * Checks for a clone. Call before the node starts serving, when only a clone can respond under its ID.
     *
     * @param noted the members of the cluster's first group when the node last ran
     * @param given further addresses at which other nodes may be
     * @return the statuses of the nodes that responded
     * @throws IOException if there is a clone
     */
    public static List<NodeStatus> refuse(
            Path directory, NodeIdentity identity, List<Member> noted, List<String> given, Contacts contacts)
            throws IOException {
        long begunNanos = System.nanoTime();
        Member self = identity.self();
        Set<String> others = new HashSet<>(given);
        noted.forEach(member -> others.add(member.getAddress()));
        List<NodeStatus> answers = NodeStatuses.at(others, contacts);
        Set<String> own = Stream.concat(
                        Stream.of(self),
                        Stream.concat(noted.stream(), answers.stream().flatMap(CloneDetector::members)))
                .filter(member -> member.getId().equals(self.getId()))
                .map(Member::getAddress)
                .collect(Collectors.toCollection(HashSet::new));
        Optional<NodeStatus> found = Stream.concat(answers.stream(), NodeStatuses.at(own, contacts).stream())
                .filter(status -> isSame(status, self.getId()))
                .findFirst();
        if (found.isPresent()) {
            throw new IOException(describe(self, found.get(), directory.toString()));
        }
        if (heard(self.getId(), answers).isPresent() && isHeard(self.getId(), others, begunNanos, contacts)) {
            own.remove(self.getAddress());
            throw new IOException("node " + self.getId() + " is already running: other nodes are in contact with it"
                    + (own.isEmpty() ? "" : " at " + String.join(", ", own)) + ", and " + directory
                    + ADVICE);
        }
        return answers;
    }

    /** Returns whether a peer has had a response from the node since a moment. Peers probe it twice a second. */
    private static boolean isHeard(String id, Set<String> others, long sinceNanos, Contacts contacts)
            throws IOException {
        while (true) {
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos);
            int latest = heard(id, NodeStatuses.at(others, contacts)).orElse(Integer.MAX_VALUE);
            if (latest < millis || latest > SILENT_MILLIS) {
                return latest < millis;
            }
            RetryDelay.millis(PAUSE_MILLIS, "the other nodes had reported whether this node is already running");
        }
    }

    /** Returns the milliseconds since any of these nodes last had a response from the node. */
    private static OptionalInt heard(String id, List<NodeStatus> answers) {
        return answers.stream()
                .flatMap(status -> status.getHeardList().stream())
                .filter(heard -> heard.getNode().equals(id))
                .mapToInt(HeardNode::getMillis)
                .min();
    }

    private static Stream<Member> members(NodeStatus status) {
        return status.getGroupsList().stream()
                .limit(1)
                .map(GroupStatus::getMembersList)
                .flatMap(Collection::stream);
    }

    private static boolean isSame(NodeStatus status, String id) {
        return status.getNode().equals(id);
    }

    /**
     * Validates an address change. Returns an error message if another process responds under the node's ID at the old
     * address, or empty if the node has really moved.
     *
     * @param known the members of the group, as the peers know them
     */
    static Optional<String> ofMoved(List<Member> known, Member moved, Contacts contacts) {
        Set<String> before = known.stream()
                .filter(member -> member.getId().equals(moved.getId()))
                .map(Member::getAddress)
                .filter(address -> !address.equals(moved.getAddress()))
                .collect(Collectors.toSet());
        return NodeStatuses.at(before, contacts).stream()
                .filter(status -> isSame(status, moved.getId()))
                .filter(other -> NodeStatuses.at(Set.of(moved.getAddress()), contacts).stream()
                        .noneMatch(status -> status.getStart() == other.getStart()))
                .findFirst()
                .map(other -> describe(moved, other, "the node at " + moved.getAddress()));
    }

    static String describe(Member self, NodeStatus other, String copy) {
        return "node " + self.getId() + " is already running at " + other.getAddress() + ", in process "
                + other.getPid()
                + " there, and " + copy
                + ADVICE + " " + other.getAddress();
    }
}
