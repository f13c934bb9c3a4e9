package kvstore.net;

import java.io.IOException;
import kvstore.net.link.Encryption;
import kvstore.net.v1.Failure.Reason;

/** A server's security settings: transport encryption and access control. */
public record Protection(Encryption encryption, Guard guard) {
    /** No encryption and no access control. */
    public static final Protection NONE = of(Encryption.NONE);

    /** Returns the settings of a server without user accounts. */
    public static Protection of(Encryption encryption) {
        return new Protection(encryption, Guard.WITHOUT_USERS);
    }

    /**
     * Returns the settings of a server whose program has chosen none.
     *
     * @throws IllegalArgumentException if other machines could reach the host
     */
    public static Protection ofLoopback(String host) throws IOException {
        if (!Address.toListenOn(host, 0).getAddress().isLoopbackAddress()) {
            throw new IllegalArgumentException("without TLS, any client that reaches " + host + " can read and change"
                    + " everything; pass a Protection with certificates, or Protection.NONE to accept that");
        }
        return NONE;
    }

    /**
     * Authorizes the start of a call, as in {@link Guard#admit}.
     *
     * @throws RefusedException if the call is denied; the reason is sent to the caller
     */
    public void admit(Caller caller, String call) throws RefusedException {
        if (caller.claim() instanceof Claim.Invalid invalid) {
            throw new RefusedException(Reason.DENIED, invalid.reason());
        }
        guard.admit(caller, call);
    }
}
