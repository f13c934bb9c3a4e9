package kvstore.production.settings;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.peers.LeaderOnly;
import kvstore.cluster.state.ClusterFeature;
import kvstore.cluster.v1.ChangeSettingRequest;
import kvstore.cluster.v1.SettingsReply;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;

/** Reads and changes the settings of a cluster through one of its nodes. Its methods block. */
public final class SettingsClient {
    private static final int ATTEMPTS = 10;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long ELECTION_MILLIS = 250;
    private static final long SPREADS_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final NodeClient node;

    /** @param node remains owned by the caller, and is not closed */
    public SettingsClient(NodeClient node) {
        this.node = node;
    }

    /** Computes the new value of a setting; an empty value means unset. Called again after a concurrent change. */
    public interface Change {
        ByteString of(ByteString before) throws IOException;
    }

    public Map<String, ByteString> all() throws IOException {
        return patiently(node::settings).getSettingsMap();
    }

    /** Returns whether the cluster has ever stored a setting, after which older releases can no longer run it. */
    public boolean hasRaisedFormat() throws IOException {
        return ClusterFeature.SETTINGS.isEnabled(all());
    }

    /** Returns whether the etcd API is enabled. */
    public boolean hasEtcd() throws IOException {
        return ClusterFeature.EXTENSION.isEnabled(all());
    }

    /** Enables the etcd API, which raises the cluster's format. Waits briefly until every reachable node knows. */
    public void enableEtcd() throws IOException {
        awaitAllNodes(patiently(node::enableExtension).getIndex());
    }

    /** Returns whether the etcd API is enabled in its newest format. */
    public boolean hasUpgradedEtcd() throws IOException {
        return ClusterFeature.UPGRADED_EXTENSION.isEnabled(all());
    }

    /** Raises the etcd API to its newest format. Waits briefly until every reachable node knows. */
    public void upgradeEtcd() throws IOException {
        awaitAllNodes(patiently(node::upgradeExtension).getIndex());
    }

    /** Updates a setting by compare-and-set, then waits briefly until every reachable node has applied the change. */
    public void change(String name, Change change) throws IOException {
        SettingsReply known = patiently(node::settings);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            ByteString before = known.getSettingsOrDefault(name, ByteString.EMPTY);
            ByteString wanted = change.of(before);
            if (!wanted.equals(before)) {
                ChangeSettingRequest request = ChangeSettingRequest.newBuilder()
                        .setName(name)
                        .setExpected(before)
                        .setValue(wanted)
                        .build();
                known = patiently(() -> node.changeSetting(request));
            }
            if (known.getSettingsOrDefault(name, ByteString.EMPTY).equals(wanted)) {
                awaitAllNodes(known.getIndex());
                return;
            }
        }
        throw new IOException("other clients keep changing " + name + "; try again when they are done");
    }

    /** Retries during leader elections. Safe because a duplicate change fails its compare-and-set and has no effect. */
    private static SettingsReply patiently(LeaderOnly.Work<SettingsReply> question) throws IOException {
        long begun = System.nanoTime();
        while (true) {
            try {
                return question.run();
            } catch (IOException e) {
                if (e instanceof RefusedException || System.nanoTime() - begun > TIMEOUT_NANOS) {
                    throw e;
                }
                RetryDelay.millis(ELECTION_MILLIS, "the cluster had answered");
            }
        }
    }

    private void awaitAllNodes(long index) throws IOException {
        long begun = System.nanoTime();
        try {
            while (node.statuses().stream()
                            .anyMatch(status -> status.getGroups(0).getApplied() < index)
                    && System.nanoTime() - begun < SPREADS_NANOS) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (RefusedException e) {
            if (e.reason() != Reason.DENIED) { // DENIED: the caller has just revoked its own rights
                throw e;
            }
        }
    }
}
