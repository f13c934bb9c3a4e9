package kvstore.admin.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.StoreOptions;
import kvstore.base.FileTree;
import kvstore.cluster.members.Quorum;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.node.SoleVoterRecovery;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.v1.JoinReply;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.MoveLeaderReply;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.RealDisk;
import kvstore.net.Address;

/**
 * Membership changes for a running local cluster. Repeating an interrupted operation completes it: a node that has a
 * directory but has not joined then joins, and the directory of a removed node is deleted. An interrupted replacement
 * may continue by itself; see {@link LocalJoin}.
 */
public final class LocalMembers {
    /** Prefix of a directory that is being deleted; {@link LocalCluster#nodes} ignores such directories. */
    static final String REMOVED = ".removed-";

    /** Precedes the node's ID in the name of a directory that is kept until the replacement is complete. */
    private static final String REPLACED = REMOVED + "pending-";

    private final Path directory;
    private final LocalCluster cluster;
    private final NodeProcesses processes;

    LocalMembers(Path directory, LocalCluster cluster, NodeProcesses processes) {
        this.directory = directory;
        this.cluster = cluster;
        this.processes = processes;
    }

    /** Receives the progress of a new node's data transfer. */
    @FunctionalInterface
    public interface CopyProgress {
        void of(long bytes, long allBytes);
    }

    /** Adds a node with the next free name and port, and blocks until it has caught up. */
    public LocalNode add(CopyProgress progress) throws IOException, InterruptedException {
        List<LocalNode> nodes = cluster.existingNodes();
        JoinReply members = members(nodes);
        for (LocalNode node : nodes) {
            if (stateOf(Optional.of(node), named(node.name(), members)) == ReplacementState.OUTSIDE
                    && !hasBelonged(node)) {
                return join(node, "", progress); // an earlier command was interrupted
            }
        }
        return join(next(nodes, members), "", progress);
    }

    /**
     * Returns whether a node's own stored membership includes it. The node may have been removed since, or have joined
     * so recently that its peers do not list it yet.
     */
    static boolean hasBelonged(LocalNode node) throws IOException {
        return ClusterNode.membersOf(node.directory(), RealDisk.instance()).stream()
                .anyMatch(member -> member.getId().equals(node.self().getId()));
    }

    private LocalNode next(List<LocalNode> nodes, JoinReply members) {
        Set<String> taken = members.getMembersList().stream()
                .map(member -> NodeName.of(member.getId()))
                .collect(Collectors.toSet());
        int number = 1;
        while (taken.contains("n" + number) || Files.exists(directory.resolve("n" + number))) {
            number++;
        }
        int port = 1
                + Stream.concat(
                                nodes.stream().map(LocalNode::address),
                                members.getMembersList().stream().map(Member::getAddress))
                        .mapToInt(address -> Address.parse(address).port())
                        .max()
                        .orElseThrow();
        return new LocalNode(directory.resolve("n" + number), LocalCluster.member("n" + number, port));
    }

    /** Removes a node from the cluster, stops it, and deletes its directory. Returns its name, or the given ID. */
    public String remove(String name) throws IOException, InterruptedException {
        String wanted = nameOf(name);
        List<LocalNode> nodes = cluster.existingNodes();
        List<LocalNode> othersFirst = nodes.stream()
                .sorted(Comparator.comparing((LocalNode node) ->
                        node.name().equals(wanted) || node.self().getId().equals(wanted)))
                .toList();
        JoinReply members = members(othersFirst);
        Optional<LocalNode> local = local(wanted, nodes, members);
        String id = local.map(node -> node.self().getId()).orElse(wanted);
        if (local.isPresent() && id.equals(wanted)) {
            requireNotJoining(local.get()); // its next request would add it again
        } else if (local.isPresent() && (has(members, id) || !hasBelonged(local.get()))) {
            requireUniqueName(local.get(), members);
        }
        if (local.isEmpty() || has(members, id)) {
            deleteReplaced(
                    new LocalNodes(othersFirst).ask(node -> node.remove(id)).getMembersList());
        } else {
            QuorumCheck.requireReleased(local.get(), cluster.state());
        }
        if (local.isPresent()) {
            cluster.stop(List.of(local.get()));
            delete(local.get().directory());
        }
        return wanted;
    }

    private static void requireUniqueName(LocalNode node, JoinReply members) {
        ReplacementState.otherThan(node.self(), named(node.name(), members)).ifPresent(other -> {
            throw new IllegalArgumentException("the replacement of " + node.name() + " is unfinished, so two nodes"
                    + " have this name; see 'kv cluster status', or remove one by its ID: " + other.getId()
                    + ", or " + node.self().getId() + " in " + node.directory());
        });
    }

    private static void requireNotJoining(LocalNode node) {
        if (node.status().filter(NodeStatuses::isJoining).isPresent()) {
            throw new IllegalArgumentException(node.name() + " is still joining; wait for it, or cancel the join with"
                    + " 'kv cluster kill " + node.name() + "' and 'kv cluster restart " + node.name() + "'");
        }
    }

    /** Resolves a name, a number or {@code leader} to a node name. */
    public String nameOf(String name) throws IOException {
        return name.equals("leader") ? cluster.node(name).name() : NodeNames.of(name);
    }

    /**
     * Replaces a node whose data is lost or corrupt by a new node with the same name and address, which copies the data
     * from its peers. The old id must not rejoin, because it no longer has the state that it acknowledged.
     */
    public LocalNode replace(String name, CopyProgress progress) throws IOException, InterruptedException {
        String wanted = nameOf(name);
        List<LocalNode> nodes = cluster.existingNodes();
        JoinReply members = members(nodes);
        Optional<LocalNode> local = local(wanted, nodes, members);
        List<Member> named = named(wanted, members);
        ReplacementState state = stateOf(local, named);
        if (state == ReplacementState.OUTSIDE) {
            String names = members.getMembersList().stream()
                    .map(member -> NodeName.of(member.getId()))
                    .collect(Collectors.joining(", "));
            throw new IllegalArgumentException("there is no node '" + name + "' to replace, only " + names);
        }
        LocalNode node = local.orElseGet(() -> new LocalNode(directory.resolve(wanted), named.get(0)));
        Member old = local.flatMap(found -> ReplacementState.otherThan(found.self(), named))
                .orElse(node.self());
        switch (state) {
            case SUPERSEDED -> // continuing would reverse that replacement
                throw new IllegalArgumentException("another node named " + node.name() + " has joined at "
                        + old.getAddress() + ", so the node in " + node.directory()
                        + " cannot be replaced; see 'kv cluster status'");
            case LOST -> requireUsableAddress(wanted, Address.parse(old.getAddress()));
            case MEMBER -> requireNotJoining(node);
            default -> {} // resume: the old directory is gone, and the new node's exists
        }
        if (local.isEmpty() || !node.runs()) {
            letOtherContinue(named.get(0), nodes);
        }
        if (state == ReplacementState.MEMBER) {
            QuorumCheck.requireForReplacement(old.getId(), new LocalNodes(nodes).state());
            cluster.stopOrKill(node);
            Files.move(node.directory(), directory.resolve(REPLACED + old.getId()));
        }
        return join(node, old.getId(), progress);
    }

    private ReplacementState stateOf(Optional<LocalNode> local, List<Member> named) {
        return ReplacementState.of(
                local.map(LocalNode::self), named, old -> Files.exists(directory.resolve(REPLACED + old.getId())));
    }

    /** Rejects a member without a local directory if a new local node cannot take over its address. */
    private void requireUsableAddress(String name, Address address) throws IOException {
        String member = name + " has no directory in " + directory + ", and its address " + address;
        InetAddress host = Address.toListenOn(address.host(), address.port()).getAddress();
        if (!host.isLoopbackAddress() && NetworkInterface.getByInetAddress(host) == null) {
            throw new IllegalArgumentException(member + " belongs to another machine; replace it there with"
                    + " 'kv node --data DIR --address HOST:PORT --join ADDRESS --replaces " + name + "'");
        }
        if (address.takesConnections()) {
            throw new IllegalArgumentException(
                    member + " is in use; see 'kv cluster status', because the node may still be running");
        }
    }

    /**
     * Handles the loss of one of two voters: the survivor has all data but no quorum, so it is reconfigured offline to
     * continue without the lost node.
     */
    private void letOtherContinue(Member lost, List<LocalNode> nodes) throws IOException, InterruptedException {
        for (LocalNode node : nodes) {
            if (node.status().filter(status -> votesOnlyWith(lost, status)).isPresent()) {
                cluster.stop(List.of(node));
                try {
                    SoleVoterRecovery.goOnWithout(
                            lost.getId(),
                            node.directory(),
                            StoreOptions.defaults(),
                            node.login().encryption());
                } finally {
                    cluster.start(List.of(node));
                }
                return;
            }
        }
    }

    private static boolean votesOnlyWith(Member other, NodeStatus node) {
        return Set.copyOf(Quorum.of(node.getGroups(0)).voters()).equals(Set.of(node.getNode(), other.getId()));
    }

    private static List<Member> named(String name, JoinReply members) {
        return ReplacementState.named(name, members.getMembersList());
    }

    /** Returns the local node with that name or ID. If its identity file is corrupt, its id is taken from the member list. */
    private static Optional<LocalNode> local(String name, List<LocalNode> nodes, JoinReply members) throws IOException {
        for (LocalNode node : nodes) {
            if (node.name().equals(name) || (node.self().getId().equals(name) && !node.isDamaged())) {
                List<Member> known = node.isDamaged() ? named(name, members) : List.of();
                return Optional.of(known.isEmpty() ? node : new LocalNode(node.directory(), known.get(0)));
            }
        }
        return Optional.empty();
    }

    /** Transfers leadership and returns the new leader's name. */
    public String moveLeader(Optional<String> name) throws IOException, InterruptedException {
        return NodeName.of(moveLeads(name).getLeader());
    }

    /** Like {@link #moveLeader}, but also returns the groups whose leader changed in a sharded cluster. */
    public MoveLeaderReply moveLeads(Optional<String> name) throws IOException, InterruptedException {
        return cluster.ask(node -> node.moveLeads(name.map(NodeNames::of).orElse("")));
    }

    private static boolean has(JoinReply members, String id) {
        return members.getMembersList().stream()
                .anyMatch(member -> member.getId().equals(id));
    }

    private static JoinReply members(List<LocalNode> nodes) throws IOException, InterruptedException {
        return new LocalNodes(nodes).ask(NodeClient::members);
    }

    private LocalNode join(LocalNode node, String replaces, CopyProgress progress)
            throws IOException, InterruptedException {
        NodeStatus joined = new LocalJoin(cluster, node, replaces, progress).run(processes);
        deleteReplaced(joined.getGroups(0).getMembersList());
        return LocalNode.in(node.directory());
    }

    /** Deletes the directories of replaced nodes that have left the cluster, also those of interrupted commands. */
    private void deleteReplaced(List<Member> members) throws IOException {
        try (DirectoryStream<Path> kept = Files.newDirectoryStream(directory, REPLACED + "*")) {
            for (Path old : kept) {
                if (members.stream().noneMatch(member -> old.endsWith(REPLACED + member.getId()))) {
                    FileTree.delete(old);
                }
            }
        }
    }

    /** Renames the directory first, so that a partly deleted one is not mistaken for a node. */
    private void delete(Path node) throws IOException {
        Path removed = directory.resolve(REMOVED + node.getFileName());
        FileTree.delete(removed);
        Files.move(node, removed);
        FileTree.delete(removed);
    }
}
