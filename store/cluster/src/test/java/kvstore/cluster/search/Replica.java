package kvstore.cluster.search;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.peers.NodeResources;
import kvstore.cluster.ratis.RaftProxy;
import kvstore.cluster.ratis.RatisInternals;
import kvstore.cluster.v1.Member;
import kvstore.net.Address;
import kvstore.net.link.Encryption;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/** One run of a replica, from its start until it stops, assembled as on a node. */
final class Replica implements Closeable {

    private static final ClusterTiming TIMING =
            ClusterTiming.DEFAULT.withElectionTimeout(ClusterTiming.MIN_ELECTION_TIMEOUT);

    final String id;
    final ReplicaDisk files;
    final HostedGroup hosted;
    final GroupMember member;
    final RaftServer.Division ratis;
    final RaftProxy proxy;

    /** Closed while the log's fsync blocks. */
    final Gate fsync = new Gate();

    /** Closed while the replica neither receives nor sends. Its requests wait, as in the sockets of a hung process. */
    final Gate responsive = new Gate();

    private final NodeResources resources;
    private final Server server;
    private volatile boolean up = true;

    /** Set while the replica has a reason to stop by itself. */
    volatile boolean mayStop;

    Replica(NodeIdentity identity, ReplicaDisk files, Network network) throws Exception {
        Member self = identity.self();
        id = self.getId();
        this.files = files;
        resources = NodeResources.listeningAt(new Address("127.0.0.1", 0), identity.cluster(), Encryption.NONE, TIMING);
        hosted = HostedGroup.open(
                files.directory(), identity, false, StoreOptions.defaults().withMemtableBytes(1 << 20), resources);
        member = hosted.member();
        files.replicaStarted();
        ratis = RatisInternals.divisionOf(member);
        RatisInternals.beforeFsync(member, fsync::pass);
        proxy = new RaftProxy(
                Address.parse(self.getLogAddress()), resources.receiver(), network::handle, Search.THREADS);
        server = NettyServerBuilder.forAddress(new InetSocketAddress(
                        InetAddress.getLoopbackAddress(),
                        Address.parse(self.getAddress()).port()))
                .directExecutor()
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addService(new PeerService(this, network))
                .build()
                .start();
    }

    /** Returns false from the moment of a crash. The replica's later actions have no effect. */
    boolean isUp() {
        return up;
    }

    boolean leads() {
        return up && member.leads();
    }

    void disconnect() throws IOException, InterruptedException {
        up = false;
        responsive.open();
        proxy.close();
        server.shutdownNow().awaitTermination();
    }

    @Override
    public void close() throws IOException {
        fsync.open();
        try (resources) {
            hosted.close();
        }
    }

    static Set<String> ids(Collection<RaftPeer> peers) {
        return peers.stream().map(peer -> peer.getId().toString()).collect(Collectors.toCollection(TreeSet::new));
    }

    static String describe(RaftConfiguration configuration) {
        Set<String> old = ids(configuration.getPreviousPeers());
        Set<String> learners = ids(configuration.getCurrentPeers(RaftPeerRole.LISTENER));
        return "#" + configuration.getLogEntryIndex() + (old.isEmpty() ? "" : old + "->")
                + ids(configuration.getCurrentPeers()) + (learners.isEmpty() ? "" : "+" + learners);
    }

    @Override
    public String toString() {
        try {
            return id + " " + ratis.getInfo().getCurrentRole() + "/"
                    + ratis.getInfo().getLifeCycleState() + " in term " + member.term()
                    + ", log " + ratis.getRaftLog().getStartIndex() + ".."
                    + ratis.getRaftLog().getLastEntryTermIndex()
                    + ", applied " + member.applied() + ", " + describe(ratis.getRaftConf());
        } catch (IllegalArgumentException | IllegalStateException closed) {
            return id + " closed, " + describe(ratis.getRaftConf());
        }
    }
}
