package kvstore.cluster.node;

import java.util.List;
import java.util.Optional;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.members.BindAddress;
import kvstore.cluster.v1.Member;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.Protection;

/**
 * The options of a node that are not stored in its directory.
 *
 * @param listening the bind address; empty to use the advertised address
 * @param others seed addresses for discovering nodes that have moved
 * @param zone the node's failure domain, such as a data centre or a rack; empty for none
 */
public record NodeOptions(
        StoreOptions store,
        Optional<BindAddress> listening,
        List<String> others,
        Protection protection,
        ClusterTiming timing,
        String zone) {
    public NodeOptions {
        others = List.copyOf(others);
    }

    /** Creates options for a node without a zone. */
    public NodeOptions(
            StoreOptions store,
            Optional<BindAddress> listening,
            List<String> others,
            Protection protection,
            ClusterTiming timing) {
        this(store, listening, others, protection, timing, "");
    }

    /** Creates options with the default timing. */
    public NodeOptions(
            StoreOptions store, Optional<BindAddress> listening, List<String> others, Protection protection) {
        this(store, listening, others, protection, ClusterTiming.DEFAULT);
    }

    /** Creates options for a node without authentication. */
    public NodeOptions(StoreOptions store, Optional<BindAddress> listening, List<String> others) {
        this(store, listening, others, Protection.NONE);
    }

    public NodeOptions with(Protection other) {
        return new NodeOptions(store, listening, others, other, timing, zone);
    }

    public NodeOptions withTiming(ClusterTiming other) {
        return new NodeOptions(store, listening, others, protection, other, zone);
    }

    public NodeOptions withZone(String other) {
        return new NodeOptions(store, listening, others, protection, timing, other);
    }

    /** Returns the credentials for calls to other nodes. */
    public Login login() {
        return Login.of(protection.encryption());
    }

    public static NodeOptions of(StoreOptions store) {
        return new NodeOptions(store, Optional.empty(), List.of());
    }

    /** Returns the host on which a node with these options listens. */
    public String listeningHost(Member self) {
        return forClients(self).host();
    }

    Address forClients(Member self) {
        return listening.map(at -> at.forClients(self)).orElseGet(() -> Address.parse(self.getAddress()));
    }

    Address forLog(Member self) {
        return listening.map(at -> at.forLog(self)).orElseGet(() -> Address.parse(self.getLogAddress()));
    }
}
