package kvstore.cluster.ratis;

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
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.StoreOptions;
import kvstore.base.FileTree;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;
import kvstore.cluster.group.SnapshotWriteException;
import kvstore.cluster.group.StateSource;
import kvstore.cluster.node.LimitedDisk;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.v1.Checksum;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.Progress;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.link.Encryption;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;
import kvstore.ports.FreePorts;
import kvstore.ports.TcpProxy;
import kvstore.waiting.Eventually;
import kvstore.waiting.InParallel;
import org.apache.ratis.protocol.RaftGroupId;

/** An in-process Raft group. Each member has its own directory and port. */
public final class TestGroup implements Closeable {
    private static final int MAX_ATTEMPTS = 10;

    private final Path directory;
    private final ClusterTiming timing;
    private final UUID id = UUID.randomUUID();
    private final List<Member> members = new ArrayList<>();
    private final Map<String, TestMember> running = new ConcurrentSkipListMap<>();
    private final AtomicInteger snapshotTransfers = new AtomicInteger();
    private final LimitedDisk disk = new LimitedDisk();
    private volatile boolean transfersHang;
    private volatile boolean sendersStop;
    private volatile boolean receiversDiskIsFull;

    public TestGroup(Path directory, int size) throws IOException {
        this(directory, size, TestCluster.STABLE);
    }

    TestGroup(Path directory, int size, ClusterTiming timing) throws IOException {
        this.directory = directory;
        this.timing = timing;
        for (int i = 1; i <= size; i++) {
            members.add(newMember("n" + i));
        }
    }

    static Member newMember(String name) throws IOException {
        return Member.newBuilder()
                .setId(name)
                .setAddress("127.0.0.1:" + FreePorts.one())
                .setLogAddress("127.0.0.1:" + FreePorts.one())
                .build();
    }

    public void startAll() throws IOException {
        for (Member member : members) {
            start(member, members);
        }
        running.values()
                .forEach(member -> member.member().reach(0).join()); // an empty member could not elect another leader
    }

    /** Starts all members, with their Raft traffic passing through a proxy. */
    void startBehind(TcpProxy proxy) throws IOException {
        List<Member> advertised = new ArrayList<>();
        for (Member member : members) {
            int port = proxy.forwardTo(Address.parse(member.getLogAddress()).port());
            advertised.add(member.toBuilder().setLogAddress("127.0.0.1:" + port).build());
        }
        for (Member member : members) {
            start(member, advertised);
        }
    }

    void start(String name) throws IOException {
        start(
                members.stream()
                        .filter(member -> member.getId().equals(name))
                        .findFirst()
                        .orElseThrow(),
                members);
    }

    /** @param first the initial members; empty for a member that joins later */
    GroupMember start(Member member, List<Member> first) throws IOException {
        return start(member, first, this::transferSnapshot);
    }

    GroupMember start(Member member, List<Member> first, StateSource snapshots) throws IOException {
        TestMember started = TestMember.start(
                directory.resolve(member.getId()),
                id,
                member,
                first,
                StoreOptions.defaults().withMemtableBytes(1 << 20).withDisk(disk.disk()),
                snapshots,
                Receiver.listen(Address.parse(member.getLogAddress()), Encryption.NONE, timing));
        running.put(member.getId(), started);
        return started.member();
    }

    /** Returns the disk that all members share. */
    LimitedDisk disk() {
        return disk;
    }

    /** Makes later snapshot transfers fail, as if the receiver's disk were full. */
    void failSnapshotsWithFullDisk() {
        receiversDiskIsFull = true;
    }

    /** Transfers a snapshot from another member without a network. */
    private void transferSnapshot(Member from, Path target, CompletableFuture<?> cancelled) throws IOException {
        snapshotTransfers.incrementAndGet();
        if (receiversDiskIsFull) {
            throw new SnapshotWriteException(new IOException("No space left on device"));
        }
        if (transfersHang) {
            cancelled.join();
            throw new IOException("the transfer was cancelled");
        }
        Path snapshot = directory.resolve("snapshot-" + UUID.randomUUID());
        member(from.getId()).use(store -> {
            store.copyTo(snapshot);
            return snapshot;
        });
        try (Stream<Path> files = Files.list(snapshot)) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(file.getFileName()));
            }
        }
        if (sendersStop) {
            stop(from.getId());
        }
    }

    /** Returns the number of snapshot transfers attempted. */
    int snapshotTransfers() {
        return snapshotTransfers.get();
    }

    /** Makes later snapshot transfers hang until they are cancelled. */
    void hangSnapshotTransfers() {
        transfersHang = true;
    }

    /** Makes a member stop after sending a snapshot, before it gets the acknowledgement. */
    void stopSendersAfterSnapshots() {
        sendersStop = true;
    }

    Path directoryOf(String name) {
        return directory.resolve(name);
    }

    /** Copies the files of a stopped member to a member that has never run. */
    void copyFiles(String from, String to) throws IOException {
        try (Stream<Path> files = Files.walk(directoryOf(from))) {
            for (Path file : files.toList()) {
                Files.copy(file, directoryOf(to).resolve(directoryOf(from).relativize(file)));
            }
        }
    }

    /** The files of a member's log, oldest first. */
    List<LogSegment> logOf(String name) throws IOException {
        return LogSegment.in(RatisSettings.logOf(directoryOf(name), id), RealDisk.instance());
    }

    void stop(String name) throws IOException {
        Objects.requireNonNull(running.remove(name), name).close();
    }

    /** Stops a member and deletes its files, as a node does after its replica has moved. */
    void delete(String name) throws IOException {
        stop(name);
        MemberFiles.forget(directoryOf(name), id, RealDisk.instance());
        FileTree.delete(directoryOf(name));
    }

    void stopAll() throws IOException {
        InParallel.close(running.values());
        running.clear();
    }

    GroupMember member(String name) {
        return Objects.requireNonNull(running.get(name), name).member();
    }

    Duration commitStallOf(GroupMember member) {
        return Objects.requireNonNull(running.get(nameOf(member)))
                .log()
                .stalls()
                .commitStall();
    }

    /** Makes each member withhold its heartbeats while its fsync is outrun, as a node does in each period. */
    void resignIfOutrun() {
        running.values()
                .forEach(member ->
                        member.log().setResigning(member.log().stalls().isFsyncOutrun()));
    }

    Receiver receiverOf(String name) {
        return Objects.requireNonNull(running.get(name), name).receiver();
    }

    RaftGroupId id() {
        return RaftGroupId.valueOf(id);
    }

    List<GroupMember> running() {
        return running.values().stream().map(TestMember::member).toList();
    }

    List<Member> members() {
        return members;
    }

    public GroupMember leader() throws Exception {
        return Eventually.present(
                () -> running().stream().filter(GroupMember::leads).findFirst());
    }

    /** Writes through the leader. Retries at the new leader if leadership changes, as happens on a busy machine. */
    Outcome write(Write write) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                return leader().write(write).get(5, TimeUnit.MINUTES);
            } catch (ExecutionException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Changes the membership through the leader. */
    void change(List<Member> voters, List<Member> learners) throws Exception {
        write(put("key", "value")); // a new member needs some state to fetch
        leader().configuration().change(new Members(voters, learners));
    }

    /** Transfers leadership to a voter, unless it is the leader already. */
    GroupMember elect(String name) throws Exception {
        if (!nameOf(leader()).equals(name)) {
            leader().handOver(name);
        }
        Eventually.isTrue(member(name)::leads);
        return member(name);
    }

    /** Purges a member's log up to and including an entry, which must be in a closed segment. */
    void purge(GroupMember member, long index) throws Exception {
        Eventually.isTrue(() -> {
            flush(member);
            member.shortenLog();
            return logOf(nameOf(member)).get(0).first() > index;
        });
    }

    GroupMember follower() throws Exception {
        GroupMember leader = leader();
        return running().stream().filter(member -> member != leader).findFirst().orElseThrow();
    }

    /** Returns the distinct checksums of all members at a log index. */
    Set<Checksum> checksums(long index) throws Exception {
        Eventually.isTrue(
                () -> running().stream().allMatch(member -> member.checksum().getIndex() == index));
        return running().stream().map(GroupMember::checksum).collect(Collectors.toSet());
    }

    /** Modifies the data of a stopped member, as memory corruption might. */
    void corruptDataOf(String name) throws IOException {
        StateDirectories states = new StateDirectories(directory.resolve(name).resolve("data"), RealDisk.instance());
        try (GroupStore store = GroupStore.open(states.current(), StoreOptions.defaults())) {
            Progress progress = store.progress();
            store.apply(
                    progress.getTerm(),
                    progress.getIndex(),
                    LogEntry.newBuilder().addWrites(put("k1", "damaged")).build());
        }
    }

    String nameOf(GroupMember member) {
        return running.entrySet().stream()
                .filter(entry -> entry.getValue().member() == member)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    static Write put(String key, String value) {
        return Write.newBuilder()
                .addChanges(Change.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8(value)))
                .build();
    }

    static String get(GroupMember member, String key) throws IOException {
        return member.use(store -> store.get(ByteString.copyFromUtf8(key)))
                .getValue()
                .toStringUtf8();
    }

    /** Creates a snapshot that ends at the given entry. */
    public static void writeStore(Path target, long term, long index) throws IOException {
        try (GroupStore store = GroupStore.open(target, StoreOptions.defaults())) {
            store.apply(
                    term, index, LogEntry.newBuilder().addWrites(put("a", "1")).build());
            store.flush();
        }
    }

    static void flush(GroupMember member) throws IOException {
        member.use(store -> {
            store.flush();
            return store;
        });
    }

    @Override
    public void close() throws IOException {
        stopAll();
    }
}
