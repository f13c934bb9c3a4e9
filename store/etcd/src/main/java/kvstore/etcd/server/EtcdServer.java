package kvstore.etcd.server;

import java.io.Closeable;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeControl;
import kvstore.cluster.peers.Housekeeping;
import kvstore.cluster.requests.ExtensionHost;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.MvccKeys;
import kvstore.etcd.mvcc.RequestLimits;
import kvstore.etcd.v1.Command;
import kvstore.etcd.v3.CompactionRequest;
import kvstore.etcd.v3.CompactionResponse;
import kvstore.etcd.watch.WatchHub;
import kvstore.net.Address;
import kvstore.net.http.GrpcHttpPort;
import kvstore.net.link.Encryption;
import kvstore.net.link.Failures;
import kvstore.net.link.LimitLog;
import kvstore.net.link.Workers;
import kvstore.net.memory.Allowance;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;
import kvstore.production.node.Supervision;
import kvstore.production.settings.SettingsClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves etcd's v3 API on one port of a cluster node, over gRPC and as JSON over HTTP. It uses the node's certificates,
 * users and metrics. Requests fail until the API is {@linkplain SettingsClient#enableEtcd enabled} in the cluster.
 *
 * <p><b>Lifecycle.</b> Close the server before the node.
 */
public final class EtcdServer implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdServer.class);

    /** As in etcd, a request slightly over the limit is read, so that it gets etcd's error instead of gRPC's. */
    private static final int MAX_MESSAGE_BYTES = RequestLimits.HIGHEST.bytes() + (512 << 10);

    private final NodeControl node;
    private final Backend backend;
    private final Dispatcher dispatcher;
    private final SnapshotService snapshots;
    private final GrpcHttpPort port;
    private final String url;
    private final ExecutorService watching = Executors.newSingleThreadExecutor(Workers.named("kv-etcd-watch"));
    private final Housekeeping housekeeping = new Housekeeping(LOG::warn);
    private final Leases leases;
    private final HistoryRetention retention = new HistoryRetention();

    EtcdServer(
            ClusterNode clusterNode,
            Supervision supervision,
            int portNumber,
            Encryption encryption,
            Allowance connections,
            MemoryBudget budget,
            LimitLog log)
            throws IOException {
        this.node = clusterNode.control();
        ExtensionHost host = node.extension();
        Identity identity = new Identity(clusterNode.status(), host::term);
        this.leases = new Leases(budget);
        this.backend = new Backend(host, node::knowsSettings);
        WatchHub hub = new WatchHub(backend, this::dispatchWatches, connections.part(connections.limit() / 2), log);
        this.dispatcher = new Dispatcher(
                supervision,
                new Signers(clusterNode, backend.scans()),
                identity,
                leases,
                new CallLimits(leases, connections, log),
                log,
                backend.bulk(),
                () -> host.leader().isPresent(),
                node::hasRecentSettings);
        new KvService(backend).addTo(dispatcher);
        new WatchService(backend, hub).addTo(dispatcher);
        new LeaseService(backend).addTo(dispatcher);
        new CoordinationService(backend, hub).addTo(dispatcher);
        Health health = new Health(node);
        EtcdMetrics metrics = new EtcdMetrics(clusterNode, dispatcher, backend.scans());
        ClientUrls urls = new ClientUrls(host, backend.scans());
        new AdminService(clusterNode, backend, identity, health, urls).addTo(dispatcher);
        this.snapshots = new SnapshotService(backend, log);
        snapshots.addTo(dispatcher);
        host.whenAdvanced(hub::advanced);

        this.port = new GrpcHttpPort(
                clusterNode.listeningHost(),
                portNumber,
                encryption,
                new GrpcHttpPort.Protocol(
                        "etcd",
                        dispatcher,
                        MAX_MESSAGE_BYTES,
                        Dispatcher.OPEN_METHODS,
                        connection -> JsonGateway.serve(connection, dispatcher, leases, health, metrics)),
                connections,
                budget,
                log);
        this.url = (encryption.certificates().isPresent() ? "https://" : "http://")
                + new Address(Address.parse(clusterNode.address()).host(), port.port());
        node.servesEtcdAt(url);
        node.counts("etcd", port::connections);
        housekeeping.repeat("cannot count leader changes", metrics::countLeaderChanges);
        housekeeping.repeat("cannot query the etcd URLs of the other nodes", urls::discover);
        housekeeping.repeat("cannot compact the history of the etcd API", this::compactOldHistory);
    }

    /**
     * Starts serving.
     *
     * @param supervision the one with which the node was started
     * @param port 0 for any free port
     */
    public static EtcdServer start(ClusterNode node, Supervision supervision, int port) throws IOException {
        return start(node, supervision, port, supervision.protection().encryption());
    }

    /** Starts serving with the node's encryption, to which {@linkplain Encryption#andClientCa a client CA} may be added. */
    public static EtcdServer start(ClusterNode node, Supervision supervision, int port, Encryption encryption)
            throws IOException {
        return new EtcdServer(
                node,
                supervision,
                port,
                encryption,
                Allowance.OF_CONNECTIONS,
                MemoryBudget.OF_PROCESS,
                new LimitLog(LOG::warn));
    }

    /** Returns the URL for clients, such as {@code http://127.0.0.1:2379}. */
    public String url() {
        return url;
    }

    /** Runs on the apply thread, which an exception would stop. */
    private void dispatchWatches(Runnable task) {
        try {
            watching.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("the etcd server has stopped", e);
        }
    }

    private void compactOldHistory() throws IOException {
        OptionalLong revision =
                retention.poll(System.nanoTime(), backend.revision(), HistoryRetention.in(node.settings()));
        if (revision.isEmpty() || revision.getAsLong() <= backend.read(Budget.UNLIMITED, MvccKeys::compactRevision)) {
            return;
        }
        CompactionRequest.Builder request = CompactionRequest.newBuilder().setRevision(revision.getAsLong());
        try {
            backend.writeAsServer(Command.newBuilder().setCompact(request), CompactionResponse.parser())
                    .join();
        } catch (CompletionException e) {
            boolean wasDoneByAnother =
                    e.getCause() instanceof EtcdException rejected && rejected.is(EtcdError.COMPACTED);
            if (!wasDoneByAnother) {
                throw new IOException(Failures.unwrap(e).getMessage(), e);
            }
        }
    }

    /** Ends all streams, waits briefly for the other calls, and closes the port. Idempotent. */
    @Override
    public synchronized void close() {
        housekeeping.close();
        dispatcher.endStreams();
        port.close();
        snapshots.close();
        Workers.close(watching);
        backend.close();
        leases.close();
    }
}
