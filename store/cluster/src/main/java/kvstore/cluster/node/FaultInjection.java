package kvstore.cluster.node;

import java.util.List;
import kvstore.cluster.contacts.Partitions;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.peers.Forwarder;
import kvstore.cluster.peers.NodeResources;
import kvstore.cluster.v1.CutOffReply;
import kvstore.cluster.v1.CutOffRequest;
import kvstore.cluster.v1.Member;

/**
 * Fault injection: partitions this node from others. Rejected unless the node was started for experiments. Thread-safe.
 */
final class FaultInjection {
    private final HostedGroup first;
    private final Partitions partitions;
    private final Forwarder forwarder;
    private volatile boolean allowed;

    /** @param first the cluster's first group, whose members are all nodes */
    FaultInjection(HostedGroup first, NodeResources shared) {
        this.first = first;
        this.partitions = shared.receiver().partitions();
        this.forwarder = shared.forwarder();
    }

    void allow() {
        allowed = true;
    }

    /** Returns the IDs of the nodes from which this one is partitioned. */
    List<String> cutOff() {
        return partitions.nodes().stream().map(Member::getId).toList();
    }

    CutOffReply cutOff(CutOffRequest request) {
        if (!allowed) {
            throw new IllegalArgumentException(
                    "fault injection is disabled on this node; 'kv cluster start' creates a cluster that allows it");
        }
        partitions.set(
                request.getNodesList().stream().map(first.voters()::named).toList());
        forwarder.hangUp();
        return CutOffReply.getDefaultInstance();
    }
}
