package kvstore.production.settings;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.state.Settings;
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
        return patiently(NodeClient::settings).getSettingsMap();
    }

    /** Returns whether the etcd API is enabled. */
    public boolean hasEtcd() throws IOException {
        return Settings.hasExtension(all());
    }

    /** Enables the etcd API, unless that has been done. Waits briefly until every reachable node knows. */
    public void enableEtcd() throws IOException {
        SettingsReply known = patiently(NodeClient::settings);
        // An API in format 4 is upgraded only by the leader, which first checks the releases of all members.
        awaitAllNodes((Settings.hasExtension(known.getSettingsMap()) ? known : patiently(NodeClient::enableExtension))
                .getIndex());
    }

    /** Returns whether the etcd API is enabled in its newest format. */
    public boolean hasUpgradedEtcd() throws IOException {
        return Settings.hasUpgradedExtension(all());
    }

    /** Keeps the {@link ClusterVersion} from rising, or lets it rise again. */
    public void holdVersion(boolean held) throws IOException {
        change(ClusterVersion.HOLD, _ -> held ? ClusterVersion.HELD : ByteString.EMPTY);
    }

    /** Updates a setting by compare-and-set, then waits briefly until every reachable node has applied the change. */
    public void change(String name, Change change) throws IOException {
        SettingsReply known = patiently(NodeClient::settings);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            ByteString before = known.getSettingsOrDefault(name, ByteString.EMPTY);
            ByteString wanted = change.of(before);
            if (!wanted.equals(before)) {
                ChangeSettingRequest request = ChangeSettingRequest.newBuilder()
                        .setName(name)
                        .setExpected(before)
                        .setValue(wanted)
                        .build();
                known = patiently(asked -> asked.changeSetting(request));
            }
            if (known.getSettingsOrDefault(name, ByteString.EMPTY).equals(wanted)) {
                awaitAllNodes(known.getIndex());
                return;
            }
        }
        throw new IOException("other clients keep changing " + name + "; try again when they are done");
    }

    private interface Question {
        SettingsReply ask(NodeClient asked) throws IOException;
    }

    /** Retries during leader elections. Safe because a duplicate change fails its compare-and-set and has no effect. */
    private SettingsReply patiently(Question question) throws IOException {
        long begun = System.nanoTime();
        for (boolean isRetry = false; ; isRetry = true) {
            try {
                return isRetry ? askWorkingNode(question) : question.ask(node);
            } catch (IOException e) {
                if (e instanceof RefusedException || System.nanoTime() - begun > TIMEOUT_NANOS) {
                    throw e;
                }
                RetryDelay.millis(ELECTION_MILLIS, "the cluster had answered");
            }
        }
    }

    private SettingsReply askWorkingNode(Question question) throws IOException {
        Optional<NodeClient> substitute = node.substituteIfStalled();
        if (substitute.isEmpty()) {
            return question.ask(node);
        }
        try (NodeClient other = substitute.get()) {
            return question.ask(other);
        }
    }

    /** Waits briefly until every reachable node has applied the current settings. */
    public void awaitAllNodes() throws IOException {
        awaitAllNodes(patiently(NodeClient::settings).getIndex());
    }

    private void awaitAllNodes(long index) throws IOException {
        long begun = System.nanoTime();
        try {
            while (node.workingStatuses().stream()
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
