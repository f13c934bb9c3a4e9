package kvstore.net.redis;

import java.util.function.Supplier;
import kvstore.net.Audit;
import kvstore.net.Caller;
import kvstore.net.Claim;
import kvstore.net.Guard;
import kvstore.net.Protection;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The authentication state of a connection: the identity from its certificate, or from its last {@code AUTH}. Confined
 * to its network thread.
 */
final class AuthState {
    private final RedisServer.Shared ofAll;
    private final Protection protection;
    private final Supplier<Caller> connected;

    /** Resolved on the first command, when the TLS handshake has completed. */
    private @Nullable Caller caller;

    private RedisServer.@Nullable Shared shared;

    /** @param connected supplies the connection's own identity */
    AuthState(RedisServer.Shared ofAll, Protection protection, Supplier<Caller> connected) {
        this.ofAll = ofAll;
        this.protection = protection;
        this.connected = connected;
    }

    Caller caller() {
        if (caller == null) {
            caller = connected.get();
        }
        return caller;
    }

    /** Returns the server's shared state as a view for this caller. */
    RedisServer.Shared shared() {
        if (shared == null) {
            shared = ofAll.as(caller());
        }
        return shared;
    }

    /** Whether this connection requires authentication. */
    boolean isChecked() {
        return !caller().claim().equals(Claim.UNCHECKED);
    }

    /** @throws CommandException if the client is not authenticated, or its credentials are no longer valid */
    void check() {
        if (isChecked()) {
            admit(caller(), "NOAUTH ");
        }
    }

    /**
     * Admits a command that only administrators may run. A {@link Guard} rejects other users for every call that it
     * does not know.
     *
     * @throws CommandException if the client is not an administrator
     */
    void checkAdmin(String command) {
        try {
            protection.admit(caller(), "redis/" + command);
        } catch (RefusedException e) {
            Audit.refusal(caller(), command, String.valueOf(e.getMessage()));
            throw RedisErrors.of(e);
        }
    }

    /** Returns whether {@link #checkAdmin} would admit the command. A refusal is not audited. */
    boolean isAdmin(String command) {
        try {
            protection.admit(caller(), "redis/" + command);
            return true;
        } catch (RefusedException notAdmin) {
            return false;
        }
    }

    /** @throws CommandException if the password is wrong; the client keeps its previous identity */
    void logIn(String user, String password) {
        Caller next = connected.get().withPassword(user, password);
        admit(next, "WRONGPASS ");
        caller = next;
        shared = null;
    }

    void logOut() {
        caller = null;
        shared = null;
    }

    private void admit(Caller who, String kind) {
        try {
            protection.admit(who, Guard.LOGIN);
        } catch (RefusedException e) {
            String reason = String.valueOf(e.getMessage());
            Audit.refusal(who, "Redis' protocol", reason);
            throw e.reason() == Reason.UNAVAILABLE ? RedisErrors.of(e) : RedisErrors.of(kind, reason);
        }
    }
}
