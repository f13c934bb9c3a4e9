package kvstore.net;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a request.
 *
 * @param host the sender's address as seen by the server; empty if unknown
 * @param isNode whether the sender is a node of the server's own cluster
 * @param claim the credentials that the sender presented
 */
public record Caller(String host, boolean isNode, Claim claim) {
    /** Creates a caller that is not subject to authentication. */
    public Caller(String host, boolean isNode) {
        this(host, isNode, Claim.UNCHECKED);
    }

    /** The caller at the other end of a connection. */
    public static Caller at(@Nullable SocketAddress remote, boolean isNode, Claim claim) {
        return new Caller(remote instanceof InetSocketAddress address ? address.getHostString() : "", isNode, claim);
    }

    /** Returns whether the caller is an ordinary user, limited to the permissions granted by the cluster. */
    public boolean isUser() {
        return !claim.equals(Claim.UNCHECKED) && !claim.equals(Claim.NODE) && !claim.equals(Claim.ADMIN);
    }

    /** Returns this caller with password credentials. */
    public Caller withPassword(String user, String password) {
        return new Caller(host, isNode, Claim.withPassword(claim, user, password));
    }
}
