package kvstore.production.node;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.NodeOptions;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.DiskSpace;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.net.Login;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import kvstore.production.certs.CertificateAuthority;
import kvstore.production.certs.CertificateDirectories;
import kvstore.production.settings.SettingsClient;
import kvstore.production.users.Rights;
import kvstore.production.users.Users;
import kvstore.waiting.Eventually;
import kvstore.waiting.InParallel;

/** Three nodes in this process, each as {@code kv node} runs it, with a disk whose free space a test can set. */
final class SupervisedCluster implements Closeable {
    static final List<String> NAMES = List.of("n1", "n2", "n3");
    static final long DISK_BYTES = 1_000L << 20;

    /** A timeout generous enough for a busy machine. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path directory;
    private final CertificateDirectories certificates;
    private final Map<String, Member> members;
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final Map<String, Long> freeBytes = new ConcurrentHashMap<>();

    record Running(ClusterNode node, Supervision supervision, String redis, String http) implements Closeable {
        @Override
        public void close() throws IOException {
            try (node) {
                supervision.close();
            }
        }
    }

    SupervisedCluster(Path directory) throws IOException {
        this.directory = directory;
        this.certificates =
                new CertificateDirectories(directory.resolve("certs"), RealDisk.instance(), Clock.systemUTC());
        var _ = certificates.begin();
        certificates.forNode(List.of("127.0.0.1"), CertificateAuthority.DEFAULT_VALIDITY);
        certificates.forUser("admin", CertificateAuthority.DEFAULT_VALIDITY);
        this.members = TestCluster.createNodes(NAMES.size(), directory);
    }

    /** Returns when all are ready. */
    SupervisedCluster startAll(Encryption encryption) throws Exception {
        for (String name : NAMES) {
            start(name, encryption);
        }
        awaitReady();
        return this;
    }

    void awaitReady() throws Exception {
        Eventually.isTrue(() -> running.values().stream().map(Running::node).allMatch(TestCluster::isReady));
    }

    void start(String name, Encryption encryption) throws IOException {
        Supervision supervision = new Supervision(encryption);
        ClusterNode node = ClusterNode.start(
                directoryOf(name),
                NodeOptions.of(TestCluster.options())
                        .with(supervision.protection())
                        .withTiming(TestCluster.STABLE));
        supervision.monitor(
                node, () -> Optional.of(new DiskSpace(freeBytes.getOrDefault(name, DISK_BYTES), DISK_BYTES)));
        running.put(name, new Running(node, supervision, node.serveRedis(0), supervision.serveHttp(node, 0)));
    }

    void stop(String name) throws IOException {
        Objects.requireNonNull(running.remove(name)).close();
    }

    void setFreePercent(String name, double percent) {
        freeBytes.put(name, (long) (DISK_BYTES * percent / 100));
    }

    Running running(String name) {
        return Objects.requireNonNull(running.get(name), name);
    }

    NodeStatus status(String name) {
        return running(name).node.status();
    }

    String leader() throws Exception {
        return Eventually.present(() -> running.keySet().stream()
                .filter(name -> status(name).getGroups(0).getRole() == GroupStatus.Role.LEADER)
                .findFirst());
    }

    List<String> followers() throws Exception {
        String leader = leader();
        return NAMES.stream().filter(name -> !name.equals(leader)).toList();
    }

    Member member(String name) {
        return Objects.requireNonNull(members.get(name), name);
    }

    Path directoryOf(String name) {
        return directory.resolve(name);
    }

    CertificateDirectories certificates() {
        return certificates;
    }

    Encryption tls() throws IOException {
        return Login.certificates(certificates.of("127.0.0.1")).encryption();
    }

    Login admin() throws IOException {
        return Login.certificates(certificates.of("admin"));
    }

    /** Returns a login with TLS but no credentials. */
    Login nobody() throws IOException {
        return Login.certificates(authorities());
    }

    Path authorities() {
        return certificates.of("admin").resolve(Certificates.AUTHORITIES);
    }

    KvClient client(Login login) throws IOException {
        return KvClient.connect(
                members.values().stream().map(Member::getAddress).collect(Collectors.joining(",")), login, TIMEOUT);
    }

    /** An operation on the settings. */
    interface Work<T> {
        T on(SettingsClient settings) throws IOException;
    }

    <T> T withSettings(Work<T> work) throws Exception {
        try (NodeClient node = new NodeClient(member(leader()).getAddress(), admin())) {
            T result = work.on(new SettingsClient(node));
            Map<String, ByteString> all = new SettingsClient(node).all();
            Eventually.isTrue(() -> running.values().stream()
                    .allMatch(one -> one.node.control().settings().equals(all)));
            return result;
        }
    }

    /** Adds a user who writes the keys that begin with its name, and reads prices. Returns its password. */
    String addUser(String name) throws Exception {
        Rights rights = new Rights(
                name, List.of(ByteString.copyFromUtf8("price:")), List.of(ByteString.copyFromUtf8(name + ":")), false);
        return withSettings(settings -> new Users(settings).add(rights));
    }

    @Override
    public void close() throws IOException {
        InParallel.close(running.values());
    }
}
