package kvstore.cluster.members;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.peers.Connectivity;
import kvstore.cluster.peers.LinkFaults;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.v1.LinkFault;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the broken links of a joining node. Only the members can detect those that lead to the node. */
public final class JoinDiagnosis {
    /** The start of the report of a joining node whose links are broken. */
    public static final String BROKEN_LINKS = "this node is joining, but ";

    private static final Logger LOG = LoggerFactory.getLogger(JoinDiagnosis.class);
    private static final Duration INTERVAL = Duration.ofSeconds(4);

    private final List<Member> members;
    private final Contacts contacts;
    private final Supplier<NodeStatus> self;
    private long checkedNanos = System.nanoTime();
    private List<String> problems = List.of();

    public JoinDiagnosis(List<Member> members, Contacts contacts, Supplier<NodeStatus> self) {
        this.members = members;
        this.contacts = contacts;
        this.self = self;
    }

    /** Describes the broken links, if any, and logs each new one. Call periodically. May block. */
    public String check() {
        if (System.nanoTime() - checkedNanos >= INTERVAL.toNanos()) {
            List<String> current = LinkFaults.describe(faults());
            current.stream()
                    .filter(problem -> !problems.contains(problem))
                    .forEach(problem -> LOG.warn("{}{}", BROKEN_LINKS, problem));
            problems = current;
            checkedNanos = System.nanoTime();
        }
        return String.join("; ", problems);
    }

    private List<LinkFault> faults() {
        Map<String, NodeStatus> nodes = new TreeMap<>(NodeStatuses.of(members, contacts));
        NodeStatus own = self.get();
        nodes.put(own.getNode(), own);
        // A member that only this node cannot query is running, unlike one that is being replaced.
        Stream<LinkFault> toUnreachable = own.getLinkFaultsList().stream()
                .filter(fault ->
                        !nodes.containsKey(fault.getTarget()) && respondsToAny(fault.getTarget(), nodes.values()));
        return Stream.concat(new Connectivity(nodes.values()).faultsOf(own.getNode()).stream(), toUnreachable)
                .toList();
    }

    private boolean respondsToAny(String id, Collection<NodeStatus> nodes) {
        return nodes.stream()
                .flatMap(node -> node.getHeardList().stream())
                .anyMatch(heard -> heard.getNode().equals(id)
                        && heard.getMillis() < contacts.timing().recentContact().toMillis());
    }
}
