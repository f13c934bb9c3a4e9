package kvstore.net;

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
