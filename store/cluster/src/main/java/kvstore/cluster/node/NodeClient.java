package kvstore.cluster.node;

import static kvstore.cluster.contacts.TimingOption.CALL_TIMEOUT;

import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.health.Health;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.peers.PeerClient;
import kvstore.cluster.peers.SnapshotTransfer;
import kvstore.cluster.placement.NewGroups;
import kvstore.cluster.state.Settings;
import kvstore.cluster.v1.BackUpRequest;
import kvstore.cluster.v1.BalanceReply;
import kvstore.cluster.v1.BalanceRequest;
import kvstore.cluster.v1.BeginCutReply;
import kvstore.cluster.v1.BeginCutRequest;
import kvstore.cluster.v1.ChangeSettingRequest;
import kvstore.cluster.v1.CutOffRequest;
import kvstore.cluster.v1.EndCutRequest;
import kvstore.cluster.v1.GetSettingsRequest;
import kvstore.cluster.v1.JoinReply;
import kvstore.cluster.v1.JoinRequest;
import kvstore.cluster.v1.LeaveRequest;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.MoveLeaderReply;
import kvstore.cluster.v1.MoveLeaderRequest;
import kvstore.cluster.v1.NewName;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.NoteBackupRequest;
import kvstore.cluster.v1.ReadIndexRequest;
import kvstore.cluster.v1.SettingsReply;
import kvstore.cluster.v1.StateChunk;
import kvstore.cluster.v1.TakeChecksumRequest;
import kvstore.net.Login;

/** A blocking client for the administrative and internal calls of one cluster node. */
public final class NodeClient extends PeerClient {
    /**
     * Matches the messages of transport failures. The status code does not identify them, and a node that has lost its
     * connection to the leader relays only the message.
     */
    private static final Pattern LOST_CONNECTION =
            Pattern.compile("Network closed|GOAWAY|Keepalive failed|^the node at \\S+ does not answer($|; the name )");

    /**
     * Creates a client that connects on first use.
     *
     * @param address {@code host:port}
     */
    public NodeClient(String address) {
        this(address, Login.NONE);
    }

    /** Creates a client for a node that uses TLS. */
    public NodeClient(String address, Login login) {
        super(address, login);
    }

    /**
     * Creates a client for calls from one node to another.
     *
     * @throws IOException if the nodes are partitioned
     */
    public NodeClient(Member other, Contacts contacts) throws IOException {
        super(other, contacts);
    }

    /** Makes all replicas of the first group compute a checksum, and returns the log index at which they do. */
    public long takeChecksum() throws IOException {
        return takeChecksum(TakeChecksumRequest.getDefaultInstance()).getIndex();
    }

    /**
     * Like {@link #takeChecksum()}, for a given group.
     *
     * @param group a group with a replica on this node
     */
    public long takeChecksum(String group) throws IOException {
        return takeChecksum(TakeChecksumRequest.newBuilder().setGroup(group).build())
                .getIndex();
    }

    /**
     * Reserves a name for a node that is about to join.
     *
     * @param wanted the requested name; empty for any free one
     * @param replaces the name or ID of the node to replace; empty if none
     * @throws IllegalArgumentException if the requested name is taken
     */
    public String nameForNew(String wanted, String replaces) throws IOException {
        NewName asked =
                NewName.newBuilder().setWanted(wanted).setReplaces(replaces).build();
        JoinRequest request = JoinRequest.newBuilder().setNewName(asked).build();
        return ask(CALL_TIMEOUT, node -> node.join(request)).getNewName();
    }

    /**
     * Removes a node from the cluster, and returns the remaining members.
     *
     * @param node its ID or name
     * @throws IllegalArgumentException if the cluster needs the node, or if there is no such node
     */
    public JoinReply remove(String node) throws IOException {
        try {
            return leave(LeaveRequest.newBuilder().setNode(node).build());
        } catch (IOException e) {
            if (!LOST_CONNECTION.matcher(String.valueOf(e.getMessage())).find()) {
                throw e;
            }
            throw new IOException(
                    "the connection to a node was lost during the removal (" + e.getMessage()
                            + "); the removal may be incomplete, so if 'kv cluster status' still lists "
                            + NodeName.of(node)
                            + ", run the command again, which is safe",
                    e);
        }
    }

    /**
     * Transfers leadership, and returns the new leader's ID.
     *
     * @param node the new leader's ID or name; empty for any
     * @throws IllegalArgumentException if it cannot lead, or if there is no such node
     */
    public String moveLeader(String node) throws IOException {
        return moveLeads(node).getLeader();
    }

    /** Like {@link #moveLeader(String)}, but also returns the shards whose leadership was transferred. */
    public MoveLeaderReply moveLeads(String node) throws IOException {
        return moveLeader(MoveLeaderRequest.newBuilder().setNode(node).build());
    }

    /**
     * Shards the data and returns the progress of rebalancing. Poll until it is complete.
     *
     * @throws IllegalArgumentException if the cluster cannot be sharded, for example because it has too few nodes
     */
    public BalanceReply balance() throws IOException {
        return balance(BalanceRequest.getDefaultInstance());
    }

    /**
     * Like {@link #balance()}, with a given number of shards.
     *
     * @throws IllegalArgumentException also if the number is not between 2 and 32, or if the cluster is already sharded
     *     into another number
     */
    public BalanceReply balance(int shards) throws IOException {
        NewGroups.checkCount(shards);
        return balance(BalanceRequest.newBuilder().setShards(shards).build());
    }

    /**
     * Injects a network partition between the node and other nodes.
     *
     * @param nodes the IDs of all nodes to partition it from; empty to heal its partitions
     * @throws IllegalArgumentException if the node was not started for experiments
     */
    public void cutOff(List<String> nodes) throws IOException {
        CutOffRequest request = CutOffRequest.newBuilder().addAllNodes(nodes).build();
        var _ = ask(CALL_TIMEOUT, node -> node.cutOff(request));
    }

    /** Returns the cluster's settings. The read is linearizable. */
    public SettingsReply settings() throws IOException {
        return settings(GetSettingsRequest.getDefaultInstance());
    }

    /** Enables the etcd API in its newest format. Idempotent. */
    public SettingsReply enableExtension() throws IOException {
        return changeSetting(ChangeSettingRequest.newBuilder()
                .setName(Settings.FORMAT)
                .setValue(Settings.formatValue(Settings.UPGRADED_EXTENSION))
                .build());
    }

    /**
     * Returns a new client for another node if this one's disk hangs. Such a node cannot store a new term, so it never
     * learns of the next leader.
     */
    public Optional<NodeClient> substituteIfStalled() throws IOException {
        if (Health.of(status(timing.get(CALL_TIMEOUT))).followsLeader()) {
            return Optional.empty();
        }
        return workingStatuses().stream()
                .filter(status -> !NodeStatuses.isJoining(status))
                .min(Comparator.comparing(
                        status -> status.getGroups(0).getLeader().isEmpty()))
                .map(status -> new NodeClient(status.getAddress(), login));
    }

    /** Notifies all nodes that a backup has just been made. Unreachable nodes are skipped. */
    public void noteBackup() throws IOException {
        for (NodeStatus status : statuses()) {
            try (NodeClient other = new NodeClient(status.getAddress(), login)) {
                var _ = other.ask(CALL_TIMEOUT, node -> node.noteBackup(NoteBackupRequest.getDefaultInstance()));
            }
        }
    }

    /**
     * Returns the status of every reachable node. This node's status has the {@link #address} at which it was reached,
     * which differs from its advertised address behind a forwarded port.
     */
    public List<NodeStatus> statuses() throws IOException {
        NodeStatus own = status(timing.get(CALL_TIMEOUT));
        Map<String, NodeStatus> all =
                new HashMap<>(NodeStatuses.of(own.getGroups(0).getMembersList(), new Contacts(login)));
        all.put(own.getNode(), own.toBuilder().setAddress(address()).build());
        return List.copyOf(all.values());
    }

    /** Like {@link #statuses}, but without the nodes whose disk hangs, which apply no change. */
    public List<NodeStatus> workingStatuses() throws IOException {
        return statuses().stream()
                .filter(status -> Health.of(status).followsLeader())
                .toList();
    }

    /**
     * Returns the log index that a replica must reach to contain every write acknowledged before this call.
     *
     * @param group a group with a replica on this node
     */
    public long readIndex(String group) throws IOException {
        return readIndex(ReadIndexRequest.newBuilder().setGroup(group).build()).getIndex();
    }

    /**
     * Begins an attempt to back up several groups at one instant. Take a checkpoint of each at or after its index, and
     * then call {@link #endCut}.
     *
     * @param groups the groups that own slots, in slot order
     * @param holdMillis the longest time for which their writes are paused; 0 for no pause
     */
    public BeginCutReply beginCut(List<String> groups, int holdMillis) throws IOException {
        BeginCutRequest request = BeginCutRequest.newBuilder()
                .addAllGroups(groups)
                .setHoldMillis(holdMillis)
                .build();
        return ask(CALL_TIMEOUT, node -> node.beginCut(request));
    }

    /** Resumes the writes, and returns whether the checkpoints taken since {@link #beginCut} show one instant. */
    public boolean endCut(BeginCutReply begun) throws IOException {
        EndCutRequest request = EndCutRequest.newBuilder().setBegun(begun).build();
        return ask(CALL_TIMEOUT, node -> node.endCut(request)).getConsistent();
    }

    /** Receives the chunks of a checkpoint, in order. */
    @FunctionalInterface
    public interface CopyReceiver {
        void take(StateChunk piece) throws IOException;
    }

    /** Requests a checkpoint of a group's store, without blocking. Closing this client discards the checkpoint. */
    public Checkpoint checkpoint(BackUpRequest request) {
        return new Checkpoint(request);
    }

    /** A checkpoint that the node keeps until it is transferred. Flow control holds the stream back until then. */
    public final class Checkpoint {
        private final Context.CancellableContext call = Context.current().withCancellation();
        private final Iterator<StateChunk> chunks;

        private Checkpoint(BackUpRequest request) {
            Context previous = call.attach();
            try {
                this.chunks = stub().backUp(request);
            } finally {
                call.detach(previous);
            }
        }

        /** Makes the node delete the checkpoint. The client stays connected. */
        public void discard() {
            call.close();
            SnapshotTransfer.drain(chunks);
        }

        /** Blocks until the node has taken the checkpoint, which it does before it sends the first chunk. */
        public void await() throws IOException {
            if (!hasNext()) {
                throw new IOException("the node at " + address() + " did not send a complete snapshot");
            }
        }

        /** Passes every chunk to the receiver, in order. */
        public void transferTo(CopyReceiver receiver) throws IOException {
            try {
                transferChunks(receiver);
            } catch (IOException | RuntimeException | Error e) {
                discard();
                throw e;
            }
        }

        private void transferChunks(CopyReceiver receiver) throws IOException {
            while (true) {
                await();
                StateChunk chunk = chunks.next();
                if (chunk.getEnd()) {
                    return;
                }
                receiver.take(chunk);
            }
        }

        private boolean hasNext() throws IOException {
            try {
                return chunks.hasNext();
            } catch (StatusRuntimeException e) {
                throw reason(e);
            }
        }
    }
}
