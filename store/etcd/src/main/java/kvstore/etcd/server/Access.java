package kvstore.etcd.server;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.time.InstantSource;
import java.util.Optional;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.v3.AuthenticateRequest;
import kvstore.net.Audit;
import kvstore.net.Caller;
import kvstore.net.Claim;
import kvstore.net.RefusedException;
import kvstore.net.http.GrpcHttpPort;
import kvstore.net.link.BasicLogin;
import kvstore.net.link.Encryption;
import kvstore.net.v1.Failure.Reason;
import kvstore.production.node.Supervision;
import kvstore.production.users.Rights;

/**
 * Authenticates callers as users of the cluster: by client certificate, by one of the {@link Tokens}, or by HTTP Basic
 * credentials. Their permissions are looked up for every request, so a revocation takes effect at once.
 *
 * <p>A token's expiry is checked only when a call starts, because a client cannot replace the token of an open stream.
 */
final class Access {
    private static final String BASIC = "Basic ";
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private final Supervision users;
    private final Encryption encryption;

    /** Empty without TLS, when no caller is authenticated. */
    private final Optional<Tokens> tokens;

    Access(Supervision users) {
        this.users = users;
        this.encryption = users.protection().encryption();
        this.tokens =
                encryption.certificates().map(own -> new Tokens(own, users::passwordHashesOf, InstantSource.system()));
    }

    /**
     * Identifies the sender of a call.
     *
     * @param isOpen whether the method needs no credentials, in which case a token is ignored
     */
    Caller caller(Channel connection, Metadata headers, boolean isOpen) {
        Caller caller = GrpcHttpPort.caller(connection, encryption, null);
        if (caller.claim() instanceof Claim.Invalid invalid) {
            Audit.refusal(caller, "etcd", invalid.reason());
            throw new EtcdException(Status.Code.UNAUTHENTICATED, "etcdserver: " + invalid.reason());
        }
        String token = headers.containsKey(TOKEN) ? headers.get(TOKEN) : headers.get(AUTHORIZATION);
        if (isOpen || token == null || token.isEmpty() || !isEnabledFor(caller)) {
            return caller;
        }
        if (token.startsWith(BASIC)) {
            return GrpcHttpPort.caller(connection, encryption, token);
        }
        // After this error, a client authenticates again.
        Claim claim = tokens.orElseThrow().claimOf(token).orElseThrow(EtcdError.INVALID_TOKEN::exception);
        return new Caller(caller.host(), false, claim);
    }

    static boolean isEnabledFor(Caller caller) {
        return !caller.claim().equals(Claim.UNCHECKED);
    }

    /** Returns the caller's current rights to the etcd key space. */
    Rights rightsOf(Caller caller) {
        try {
            return users.rightsOf(caller).forEtcd();
        } catch (RefusedException e) {
            if (e.reason() == Reason.UNAVAILABLE) {
                throw new EtcdException(Status.Code.UNAVAILABLE, "etcdserver: " + e.getMessage());
            }
            Audit.refusal(caller, "etcd", String.valueOf(e.getMessage()));
            if (caller.claim() instanceof Claim.Certificate) {
                throw EtcdError.PERMISSION_DENIED.exception();
            }
            throw (caller.claim() instanceof Claim.Anonymous ? EtcdError.USER_EMPTY : EtcdError.INVALID_TOKEN)
                    .exception();
        }
    }

    /** Checks a password. */
    void authenticate(Caller caller, AuthenticateRequest request) {
        if (!isEnabledFor(caller)) {
            throw EtcdError.AUTHENTICATION_DISABLED.exception();
        }
        try {
            var _ = rightsOf(caller.withPassword(request.getName(), request.getPassword()));
        } catch (EtcdException e) {
            throw e.is(EtcdError.INVALID_TOKEN) ? EtcdError.AUTHENTICATION_FAILED.exception() : e;
        }
    }

    /**
     * Returns the token for {@linkplain #authenticate checked} credentials.
     *
     * @param isSigned false while an older node would reject a signed one
     */
    String tokenFor(AuthenticateRequest request, boolean isSigned) {
        return isSigned
                ? tokens.orElseThrow().issue(request.getName(), request.getPassword())
                : BasicLogin.header(request.getName(), request.getPassword());
    }
}
