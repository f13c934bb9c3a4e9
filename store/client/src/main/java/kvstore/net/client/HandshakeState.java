package kvstore.net.client;

import io.grpc.ClientInterceptor;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.StoreConnection;
import kvstore.net.link.HostResolver;
import kvstore.net.link.SoftwareVersion;
import kvstore.net.link.WriteLimits;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;

/** The client's state from the most recent handshake: ID, limits, features and addresses. Thread-safe. */
public final class HandshakeState {
    /**
     * The jump in client IDs that indicates a restore. A restored cluster assigns IDs that are higher by twice this
     * amount.
     */
    private static final long GENERATION = 1L << 39;

    private final Login login;
    private final ClientInterceptor[] interceptors;

    // Network threads replace the values of all these fields.
    private volatile List<Address> addresses = List.of();
    private volatile ClientId client = ClientId.NONE;
    private volatile HelloReply last = HelloReply.getDefaultInstance();

    /**
     * The restored clusters that this client has left. Needed because two clusters restored from the same data assign
     * the same IDs. Guarded by this.
     */
    private final Set<String> left = new HashSet<>();

    /** @param login the credentials for every server */
    public HandshakeState(Login login, ClientInterceptor... interceptors) {
        this.login = login;
        this.interceptors = interceptors.clone();
    }

    StoreConnection connect(Address address, Duration timeout) {
        return StoreConnection.open(address, login, timeout, interceptors);
    }

    HelloRequest request() {
        return HelloRequest.newBuilder()
                .setClientSoftware("java/" + SoftwareVersion.VERSION)
                .setClient(client.value())
                .setCluster(client.cluster())
                .build();
    }

    /** Returns a handshake that requests a new client ID, for when the server has expired the old one. */
    HelloRequest requestOfNewClient() {
        return request().toBuilder().clearClient().build();
    }

    /** @throws IllegalArgumentException if the server advertises a malformed address */
    synchronized void received(HelloReply reply) {
        addresses = reply.getAddressesList().stream().map(Address::parse).toList();
        addresses.forEach(address -> HostResolver.SYSTEM.prefetch(address.host()));

        if (isOfAnotherCluster(reply) && client.value() > GENERATION) {
            left.add(client.cluster());
        }
        client = new ClientId(reply.getClient(), reply.getCluster());
        last = reply;
    }

    /**
     * Whether the server belongs to another cluster that does not succeed the client's own. Only a restored cluster
     * can: a new one is empty, and abandoned nodes may be restarted after a disaster recovery.
     */
    synchronized boolean isOfWrongCluster(HelloReply reply) {
        return isOfAnotherCluster(reply)
                && (reply.getClient() <= GENERATION
                        || client.value() - reply.getClient() > GENERATION
                        || left.contains(reply.getCluster()));
    }

    private boolean isOfAnotherCluster(HelloReply reply) {
        String own = client.cluster();
        return !reply.getCluster().isEmpty()
                && !own.isEmpty()
                && !reply.getCluster().equals(own);
    }

    /** Returns the client ID; its value is 0 if the server does not deduplicate writes. */
    ClientId client() {
        return client;
    }

    public WriteLimits limits() {
        return WriteLimits.of(last);
    }

    public String engine() {
        return last.getEngine();
    }

    /**
     * Checks that the server has a feature.
     *
     * @throws UnsupportedOperationException if the feature is not listed in the server's {@link HelloReply}
     */
    public void require(String feature, String what) {
        if (!has(feature)) {
            throw new UnsupportedOperationException("this server has no " + what
                    + "; one of this version that takes writes has them: engine=" + last.getEngine());
        }
    }

    public boolean has(String feature) {
        return last.getFeaturesList().contains(feature);
    }

    /** Returns the advertised addresses of all servers with the same data. */
    List<Address> addresses() {
        return addresses;
    }
}
