package kvstore.net;

import io.grpc.ServerInterceptor;
import java.util.List;
import kvstore.net.v1.Failure.Reason;

/**
 * Access control between a server's callers and its services.
 *
 * <p><b>Threads.</b> Any. No method may block.
 */
public interface Guard {
    /** The call name for a check that only validates the credentials. */
    String LOGIN = "login";

    /** The method name prefix of gRPC health checks, which need no authentication. */
    String HEALTH = "grpc.health.v1.Health/";

    /**
     * The guard of a server without user accounts. With TLS, it admits only the admin and node certificates: a user's
     * certificate has the rights that a cluster grants it, and none elsewhere.
     */
    Guard WITHOUT_USERS = (caller, call) -> {
        if (caller.isUser() && !call.startsWith(HEALTH)) {
            throw new RefusedException(
                    Reason.DENIED,
                    "this server has no users, and asks for a certificate of the admin or a node; give one with"
                            + " --certs, such as certs/admin");
        }
    };

    /**
     * Authorizes the start of a call. Never invoked with a {@link Claim.Invalid} claim.
     *
     * @param call the full gRPC method name, or {@link #LOGIN}
     * @throws RefusedException if the call is denied; the reason is sent to the caller
     */
    void admit(Caller caller, String call) throws RefusedException;

    /**
     * Wraps the service. The server sends its requests to the returned wrapper.
     *
     * @param protocol {@code grpc} or {@code redis}
     */
    default StoreService around(StoreService service, String protocol) {
        return service;
    }

    /** Returns interceptors that observe each admitted gRPC call. */
    default List<ServerInterceptor> observers() {
        return List.of();
    }
}
