package kvstore.cluster.node;

import static kvstore.cluster.contacts.TimingOption.CLEANUP_DELAY;
import static kvstore.cluster.contacts.TimingOption.MAX_SHARD_START_INTERVAL;
import static kvstore.cluster.contacts.TimingOption.MIN_LEADER_TENURE;
import static kvstore.cluster.contacts.TimingOption.TRANSFER_RETRY_DELAY;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.members.BindAddress;
import kvstore.cluster.v1.ChangeSettingRequest;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.net.StoreConnection;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Write;
import kvstore.ports.FreePorts;
import kvstore.waiting.Eventually;
import kvstore.waiting.InParallel;

/** An in-process cluster whose nodes run as they would under {@code kv node}. */
public final class TestCluster implements Closeable {
    /** The request timeout, generous enough for a busy machine. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The default election timeout, with short pauses between the steps of sharding and rebalancing. */
    public static final ClusterTiming FAST = ClusterTiming.DEFAULT
            .with(MIN_LEADER_TENURE, Duration.ofMillis(500))
            .with(TRANSFER_RETRY_DELAY, Duration.ofSeconds(2))
            .with(MAX_SHARD_START_INTERVAL, Duration.ofMillis(100))
            .with(CLEANUP_DELAY, Duration.ofMillis(500));

    /**
     * For tests that rely on the leader staying in place: an overloaded machine causes no elections or response
     * timeouts. The first election and leadership transfers are as fast as usual, but a failover takes five seconds.
     */
    public static final ClusterTiming STABLE = FAST.withElectionTimeout(Duration.ofSeconds(4));

    private static final int MAX_ATTEMPTS = 10;

    private final Path directory;
    private final ClusterTiming timing;
    private final Map<String, Member> members = new TreeMap<>();
    private final Map<String, ClusterNode> running = new TreeMap<>();

    private final Map<String, String> zones = new TreeMap<>();

    private TestCluster(Path directory, ClusterTiming timing) {
        this.timing = timing;
        this.directory = directory;
    }

    static TestCluster of(int size, Path directory, ClusterTiming timing) throws IOException {
        TestCluster cluster = new TestCluster(directory, timing);
        cluster.members.putAll(createNodes(size, directory));
        return cluster;
    }

    /** Creates the directories n1, n2 and so on of a new cluster. Returns the members by name. */
    public static Map<String, Member> createNodes(int size, Path directory) throws IOException {
        Map<String, Member> members = new TreeMap<>();
        for (int i = 1; i <= size; i++) {
            members.put("n" + i, newMember("n" + i));
        }
        UUID id = UUID.randomUUID();
        UUID group = UUID.randomUUID();
        List<Member> all = new ArrayList<>(members.values());
        for (Map.Entry<String, Member> member : members.entrySet()) {
            ClusterNode.create(
                    directory.resolve(member.getKey()), id, group, member.getValue(), all, RealDisk.instance());
        }
        return members;
    }

    /** Returns whether a node serves requests and has a log, without which it could not elect another leader. */
    public static boolean isReady(ClusterNode node) {
        return node.control().notReady().filter(why -> !why.contains("restore")).isEmpty()
                && !node.status().getGroups(0).getWithoutLog();
    }

    public static TestCluster started(int size, Path directory) throws Exception {
        return started(size, directory, FAST);
    }

    /** Starts a sharded cluster of four nodes. */
    public static TestCluster sharded(Path directory) throws Exception {
        TestCluster cluster = started(3, directory, STABLE);
        try {
            cluster.add("n4");
            cluster.balance();
            cluster.awaitPreferredLeaders(); // a leadership transfer may abort a transaction
            return cluster;
        } catch (Exception | Error e) {
            cluster.close();
            throw e;
        }
    }

    public static TestCluster started(int size, Path directory, ClusterTiming timing) throws Exception {
        TestCluster cluster = of(size, directory, timing);
        cluster.startAll();
        return cluster;
    }

    /** Starts a cluster of one node that waits for a restore. */
    public static TestCluster awaitingRestore(Path directory) throws Exception {
        TestCluster cluster = new TestCluster(directory, STABLE);
        Member first = newMember("n1");
        cluster.members.put("n1", first);
        RestoredNodeBuilder.awaitingRestore(cluster.directoryOf("n1"), first, options());
        cluster.startAll();
        return cluster;
    }

    /** Starts one node in each of the given zones. */
    static TestCluster startedIn(List<String> zones, Path directory) throws Exception {
        TestCluster cluster = of(zones.size(), directory, FAST);
        for (int i = 0; i < zones.size(); i++) {
            cluster.zones.put("n" + (i + 1), zones.get(i));
        }
        cluster.startAll();
        return cluster;
    }

    public static Member newMember(String name) throws IOException {
        return Member.newBuilder()
                .setId(NodeName.newId(name))
                .setAddress("127.0.0.1:" + FreePorts.one())
                .setLogAddress("127.0.0.1:" + FreePorts.one())
                .build();
    }

    public static StoreOptions options() {
        return StoreOptions.defaults().withMemtableBytes(1 << 20).withBlockCacheBytes(1 << 20);
    }

    static UUID anyId() {
        return UUID.randomUUID();
    }

    /** Returns a free port whose Raft port, at a fixed offset above it, is also free. */
    static int portWithOneForTheLog() throws IOException {
        return FreePorts.firstOf(BindAddress.LOG_PORT_DISTANCE + 1);
    }

    /** Starts all nodes at new addresses, as in another network. Each node is given all addresses. */
    void startAllElsewhere() throws Exception {
        for (String name : List.copyOf(members.keySet())) {
            Member moved = newMember(name).toBuilder()
                    .setId(Objects.requireNonNull(members.get(name)).getId())
                    .build();
            ClusterNode.move(directoryOf(name), moved.getAddress(), moved.getLogAddress(), RealDisk.instance());
            members.put(name, moved);
        }
        NodeOptions options = new NodeOptions(
                options(),
                Optional.empty(),
                members.values().stream().map(Member::getAddress).toList());
        for (String name : members.keySet()) {
            running.put(name, ClusterNode.start(directoryOf(name), options.withTiming(timing)));
        }
    }

    public void startAll() throws Exception {
        for (String name : members.keySet()) {
            start(name);
        }
        // A node with an empty log could not elect another leader.
        Eventually.isTrue(() -> running.values().stream()
                .noneMatch(node -> node.status().getGroups(0).getWithoutLog()));
    }

    public void start(String name) throws IOException {
        start(name, RealDisk.instance());
    }

    /** @param disk holds everything except the Raft log */
    void start(String name, Disk disk) throws IOException {
        start(name, options().withDisk(disk));
    }

    void start(String name, StoreOptions store) throws IOException {
        running.put(
                name,
                ClusterNode.start(
                        directoryOf(name),
                        NodeOptions.of(store).withTiming(timing).withZone(zones.getOrDefault(name, ""))));
    }

    /** Restarts a node with a timing that differs from the other nodes'. */
    void restart(String name, ClusterTiming own) throws IOException {
        stop(name);
        running.put(name, ClusterNode.start(directoryOf(name), nodeOptions().withTiming(own)));
    }

    NodeOptions nodeOptions() {
        return NodeOptions.of(options()).withTiming(timing);
    }

    /** Shards the data unless it is sharded already, and waits until all replicas are in place. */
    public void balance() throws Exception {
        Eventually.isTrue(this::isBalanced);
    }

    /**
     * Waits for the leadership transfers that follow {@link #balance}, until every replica knows its final leader. Also
     * waits until the moved replicas are deleted: such a replica soon forgets its leader, and then aborts transactions.
     */
    void awaitPreferredLeaders() throws Exception {
        List<PlacedGroup> shards = node(leader()).status().getPlacement().getGroupsList();
        Eventually.isTrue(() -> statuses().values().stream()
                .allMatch(node -> shards.stream().allMatch(shard -> isSettled(shard, node))));
    }

    private static boolean isSettled(PlacedGroup shard, NodeStatus node) {
        return node.getGroupsList().stream()
                .filter(replica -> replica.getGroup().equals(shard.getGroup()))
                .allMatch(replica -> shard.getNodesList().contains(node.getNode())
                        && replica.getLeader().equals(shard.getNodes(0)));
    }

    /** Requests rebalancing, and returns whether it has finished. */
    boolean isBalanced() throws Exception {
        try (NodeClient leader = new NodeClient(address(leader()))) {
            return leader.balance().getEven();
        } catch (IOException noLeaderNow) {
            return false;
        }
    }

    /** Adds a node and waits until it has joined. */
    public ClusterNode add(String name) throws Exception {
        return add(name, "");
    }

    ClusterNode add(String name, String zone) throws Exception {
        zones.put(name, zone);
        Member member = newMember(name);
        ClusterNode added = ClusterNode.join(
                directoryOf(name), member, address(leader()), "", nodeOptions().withZone(zone));
        members.put(name, member);
        running.put(name, added);
        return added;
    }

    /** Removes a node from the cluster and stops it. */
    public void remove(String name) throws Exception {
        try (NodeClient any = new NodeClient(address(leader()))) {
            any.remove(name);
        }
        members.remove(name);
        Objects.requireNonNull(running.remove(name), name).close();
    }

    /**
     * Stops a node, discards its data, and replaces it with a new node of the same name. Waits until that node has
     * joined.
     */
    void replace(String name) throws Exception {
        stop(name);
        Member next = newMember(name);
        String there = address(leader());
        ClusterNode added = ClusterNode.join(directory.resolve(next.getId()), next, there, name, nodeOptions());
        members.put(name, next);
        running.put(name, added);
    }

    /** Replaces a stopped node by a new one in the same directory. The old files are moved aside. */
    void replaceStopped(String name, StoreOptions store) throws Exception {
        Member next = newMember(name);
        Files.move(directoryOf(name), directory.resolve("before-" + next.getId()));
        NodeOptions options = NodeOptions.of(store).withTiming(timing);
        running.put(name, ClusterNode.join(directoryOf(name), next, address(leader()), name, options));
        members.put(name, next);
    }

    public void moveLeader(String name) throws IOException {
        try (NodeClient any = new NodeClient(address(running.keySet().iterator().next()))) {
            any.moveLeader(name);
        }
    }

    /** Changes a cluster setting; an empty value restores its default. */
    void set(String name, String value) throws Exception {
        ByteString wanted = ByteString.copyFromUtf8(value);
        Eventually.isTrue(() -> {
            try (NodeClient leader = new NodeClient(address(leader()))) {
                return leader.changeSetting(ChangeSettingRequest.newBuilder()
                                .setName(name)
                                .setExpected(leader.settings().getSettingsOrDefault(name, ByteString.EMPTY))
                                .setValue(wanted)
                                .build())
                        .getSettingsOrDefault(name, ByteString.EMPTY)
                        .equals(wanted);
            } catch (IOException noLeaderNow) {
                return false;
            }
        });
    }

    /** Returns the learners known to the given node. */
    public List<String> learners(String asked) {
        return node(asked).status().getGroups(0).getSparesList().stream()
                .map(NodeName::of)
                .toList();
    }

    public void stopAll() throws IOException {
        InParallel.close(running.values());
        running.clear();
    }

    public void stop(String name) throws IOException {
        Objects.requireNonNull(running.remove(name), name).close();
    }

    public ClusterNode node(String name) {
        return Objects.requireNonNull(running.get(name), name);
    }

    /** Returns the status of each running node, by name. */
    Map<String, NodeStatus> statuses() {
        return running.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, node -> node.getValue().status()));
    }

    public Path directoryOf(String name) {
        return directory.resolve(name);
    }

    public String address(String name) {
        return Objects.requireNonNull(members.get(name), name).getAddress();
    }

    /** Waits for a leader and returns its name. */
    public String leader() throws Exception {
        return Eventually.present(() -> running.entrySet().stream()
                .filter(node -> node.getValue().status().getGroups(0).getRole() == GroupStatus.Role.LEADER)
                .map(Map.Entry::getKey)
                .findFirst());
    }

    public String follower() throws Exception {
        return follower("");
    }

    /** Returns a follower other than the named node. */
    public String follower(String not) throws Exception {
        String leader = leader();
        return running.keySet().stream()
                .filter(name -> !name.equals(leader) && !name.equals(not))
                .findFirst()
                .orElseThrow();
    }

    /** Returns when all running nodes know a member at this address. */
    void awaitMemberAt(String address) throws Exception {
        Eventually.isTrue(() -> running.values().stream()
                .allMatch(node -> node.status().getGroups(0).getMembersList().stream()
                        .anyMatch(member -> member.getAddress().equals(address))));
    }

    /** Returns a client that is seeded with the addresses of all nodes. */
    public KvClient client() throws IOException {
        return connect(members.values().stream().map(Member::getAddress).collect(Collectors.joining(",")));
    }

    /** Returns a client that is seeded with one node's address and discovers the other nodes through it. */
    public KvClient client(String name) throws IOException {
        return connect(address(name));
    }

    /** Connects a client, allowing for a handshake that exceeds the client's timeout on a busy machine. */
    public static KvClient connect(String addresses) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return KvClient.connect(addresses, TIMEOUT);
            } catch (IOException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Proposes a write that no request can cause. */
    public static void propose(ClusterNode leader, Write write) {
        var _ = leader.groups().first().member().write(write).join();
    }

    /** Requests a client ID, retrying while the node knows no leader. */
    public static long newClientId(StoreConnection node) throws Exception {
        return Eventually.present(() -> {
            HelloReply reply = node.hello(HelloRequest.getDefaultInstance()).get(5, TimeUnit.MINUTES);
            return reply.hasFailure() ? Optional.empty() : Optional.of(reply.getClient());
        });
    }

    @Override
    public void close() throws IOException {
        InParallel.close(running.values());
    }
}
