package kvstore.etcd.server;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeClient;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.net.link.NodeSignature;
import kvstore.production.settings.SettingsClient;

/**
 * The certificate chains that have signed {@link Tokens}, as cluster settings. A token names its chain by a fingerprint,
 * because a company's chain can exceed the 8 KiB that servers and proxies accept as headers. Being listed grants no
 * trust: the chain is validated with each signature.
 *
 * <p>Thread-safe.
 */
final class Signers {
    private static final String SETTING = "signer/";
    private static final int FINGERPRINT_BYTES = 32;

    private final ClusterNode node;
    private final Executor threads;

    // Guarded by this: the chain that was last published, or is being published, and the result.
    private ByteString latest = ByteString.EMPTY;
    private CompletableFuture<ByteString> published = CompletableFuture.completedFuture(ByteString.EMPTY);

    /** @param threads may block */
    Signers(ClusterNode node, Executor threads) {
        this.node = node;
        this.threads = threads;
    }

    /** Returns the chain that a fingerprint names, which is empty if it is unknown here. A chain is returned as it is. */
    ByteString chainOf(ByteString signer) {
        return signer.size() == FINGERPRINT_BYTES
                ? node.control().settings().getOrDefault(nameOf(signer), ByteString.EMPTY)
                : signer;
    }

    /** Completes with a chain's fingerprint, once the reachable nodes know it. Only a new chain needs a quorum. */
    synchronized CompletableFuture<ByteString> publish(ByteString chain) {
        if (!chain.equals(latest) || published.isCompletedExceptionally()) {
            ByteString fingerprint = NodeSignature.fingerprintOf(chain);
            latest = chain;
            published = chainOf(fingerprint).isEmpty()
                    ? CompletableFuture.supplyAsync(() -> store(fingerprint, chain), threads)
                    : CompletableFuture.completedFuture(fingerprint);
        }
        return published;
    }

    private ByteString store(ByteString fingerprint, ByteString chain) {
        try (NodeClient self = node.client()) {
            SettingsClient settings = new SettingsClient(self);
            for (Map.Entry<String, ByteString> setting : settings.all().entrySet()) {
                if (setting.getKey().startsWith(SETTING)
                        && NodeSignature.hasExpired(setting.getValue(), Instant.now())) {
                    settings.change(setting.getKey(), _ -> ByteString.EMPTY);
                }
            }
            settings.change(nameOf(fingerprint), _ -> chain);
            return fingerprint;
        } catch (IOException e) {
            throw new EtcdException(Status.Code.UNAVAILABLE, "etcdserver: " + e.getMessage());
        }
    }

    private static String nameOf(ByteString fingerprint) {
        return SETTING + HexFormat.of().formatHex(fingerprint.toByteArray());
    }
}
