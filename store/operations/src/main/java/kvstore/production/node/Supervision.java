package kvstore.production.node;

import com.google.protobuf.ByteString;
import io.grpc.ServerInterceptor;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeControl;
import kvstore.cluster.peers.Housekeeping;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.Address;
import kvstore.net.Caller;
import kvstore.net.Guard;
import kvstore.net.Protection;
import kvstore.net.RefusedException;
import kvstore.net.StoreService;
import kvstore.net.http.PageServer;
import kvstore.net.link.Encryption;
import kvstore.production.limits.DiskWatch;
import kvstore.production.metrics.LeaderChanges;
import kvstore.production.metrics.MetricsPage;
import kvstore.production.metrics.RequestMetrics;
import kvstore.production.users.Rights;
import kvstore.production.users.UserGuard;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the production features to a node: users, limits, metrics and health warnings. Start the node with {@link
 * #protection}, then pass it to {@link #monitor}.
 *
 * <p><b>Lifecycle.</b> Closing this object does not close the node.
 */
public final class Supervision implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Supervision.class);

    private final Encryption encryption;
    private final UserGuard users = new UserGuard();
    private final RequestMetrics requests = new RequestMetrics();
    private final LeaderChanges leaders = new LeaderChanges();
    private final Housekeeping housekeeping = new Housekeeping(LOG::warn);
    private final List<Closeable> http = new CopyOnWriteArrayList<>();

    /** Opened by {@link #serveLiveness}, until {@link #serveHttp} takes it over. */
    private @Nullable HttpListener early;

    private volatile String httpAddress = "";

    private volatile @Nullable Supplier<List<String>> etcdClientCas;

    /** Computed in the background, so that a status request never blocks on the disk. */
    private volatile NodeStatus findings = NodeStatus.getDefaultInstance();

    private record HttpListener(HttpPages pages, int port) {}

    public Supervision(Encryption encryption) {
        this.encryption = encryption;
    }

    /** Returns the TLS and authorization configuration for the node's options. */
    public Protection protection() {
        return new Protection(encryption, new Guard() {
            @Override
            public void admit(Caller caller, String call) throws RefusedException {
                users.admit(caller, call);
            }

            @Override
            public StoreService around(StoreService service, String protocol) {
                return requests.around(users.around(service, protocol), protocol);
            }

            @Override
            public List<ServerInterceptor> observers() {
                return users.observers();
            }
        });
    }

    /** As {@link UserGuard#rightsOf}, for a server that authorizes its requests itself. */
    public Rights rightsOf(Caller caller) throws RefusedException {
        return users.rightsOf(caller);
    }

    /** As {@link UserGuard#passwordHashesOf}. */
    public List<ByteString> passwordHashesOf(String user) {
        return users.passwordHashesOf(user);
    }

    /** Returns the metrics, for a server that measures its requests itself. */
    public RequestMetrics requests() {
        return requests;
    }

    /**
     * Starts monitoring a node.
     *
     * @param ofDisk measures the node's disk space
     */
    public void monitor(ClusterNode node, DiskWatch.Gauge ofDisk) throws IOException {
        String host = node.listeningHost();
        NodeControl control = node.control();
        DiskWatch space = new DiskWatch(ofDisk, control.room());
        users.use(control::settings, control::knowsSettings, control::hasRecentSettings);
        look(control, space, host);
        control.addToStatus(status -> status.mergeFrom(findings).setHttpAddress(httpAddress));
        housekeeping.repeat("cannot check disk space and certificates", () -> look(control, space, host));
        housekeeping.repeat("cannot close watches whose permission was revoked", users::endForbiddenWatches);
        housekeeping.repeat("cannot close the snapshots of removed users", users::closeForbiddenSnapshots);
        housekeeping.repeat("cannot count leader changes", () -> leaders.look(control.groups()));
    }

    /**
     * Adds the client CAs of the etcd port to the node's status, so that they can be compared between nodes.
     *
     * @param fingerprints called periodically, because the CA file is reloaded
     */
    public void reportEtcdClientCas(Supplier<List<String>> fingerprints) {
        etcdClientCas = fingerprints;
    }

    private void look(NodeControl control, DiskWatch disk, String host) throws IOException {
        disk.look(control.settings());
        NodeStatus.Builder found = NodeStatus.newBuilder()
                .setDiskFreeBytes(disk.space().freeBytes())
                .setDiskWarnBytes(disk.warnBytes())
                .setDiskSizeBytes(disk.space().sizeBytes());
        if (!disk.warning().isEmpty()) {
            found.addWarnings(disk.warning());
        }
        SecurityWarnings.ofOpenDoor(host, encryption).ifPresent(found::addWarnings);
        encryption.certificates().ifPresent(certificates -> {
            found.addAllWarnings(SecurityWarnings.ofCertificates(certificates, Instant.now()));
            certificates
                    .firstToExpire()
                    .ifPresent(first -> found.setCertificateExpirySeconds(
                            first.getNotAfter().toInstant().getEpochSecond()));
        });
        if (encryption.certificates().isEmpty() && users.hasUsers()) {
            found.addWarnings(
                    "it has no certificates, so it does not authenticate the cluster's users; start it with --certs");
        }
        Supplier<List<String>> clientCas = etcdClientCas;
        if (clientCas != null) {
            found.getEtcdClientCasBuilder().addAllFingerprints(clientCas.get());
        }
        findings = found.build();
    }

    /**
     * Opens the HTTP port before the node exists, because joining a cluster can take arbitrarily long. {@code /livez}
     * returns 200 at once; {@code /readyz} and {@code /metrics} return 503 until {@link #serveHttp} is called, which
     * keeps this host and port.
     *
     * @param port 0 for any free port
     * @return the bound port
     */
    public synchronized int serveLiveness(String host, int port) throws IOException {
        HttpListener listener = listen(host, port);
        early = listener;
        return listener.port();
    }

    private HttpListener listen(String host, int port) throws IOException {
        HttpPages pages = new HttpPages(protection());
        http.add(pages);
        PageServer server = new PageServer(host, port, encryption, pages);
        http.add(0, server);
        return new HttpListener(pages, server.port());
    }

    /**
     * Serves {@code /metrics}, {@code /livez} and {@code /readyz}.
     *
     * @param port 0 for any free port
     * @return the advertised HTTP address
     */
    public synchronized String serveHttp(ClusterNode node, int port) throws IOException {
        HttpListener listener = early == null ? listen(node.listeningHost(), port) : early;
        early = null;
        listener.pages().attach(node.control(), () -> new MetricsPage(node, requests, leaders));
        httpAddress = new Address(Address.parse(node.address()).host(), listener.port()).toString();
        return httpAddress;
    }

    @Override
    public void close() throws IOException {
        housekeeping.close();
        for (Closeable part : http) {
            part.close();
        }
    }
}
