package kvstore.etcd.server;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
    private static final String BEARER = "Bearer ";
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private final Supervision users;
    private final Encryption encryption;

    /** Empty without TLS, when no caller is authenticated. */
    private final Optional<Tokens> tokens;

    private final Signers signers;

    /** The forms of a token, in the order in which the releases introduced them. */
    enum TokenFormat {
        PASSWORD,
        WITH_CHAIN,
        SHORT
    }

    /** The sender of a call, who may have shown a genuine token that has expired. */
    record Sender(Caller caller, boolean hasExpiredToken) {
        /** Returns the caller, unless the token has expired. After that error, a client authenticates again. */
        Caller current() {
            if (hasExpiredToken) {
                throw EtcdError.INVALID_TOKEN.exception();
            }
            return caller;
        }
    }

    Access(Supervision users, Signers signers) {
        this.users = users;
        this.signers = signers;
        this.encryption = users.protection().encryption();
        this.tokens =
                encryption.certificates().map(own -> new Tokens(own, users::passwordHashesOf, InstantSource.system()));
    }

    /**
     * Identifies the sender of a call.
     *
     * @param isOpen whether the method needs no credentials, in which case a token is ignored
     */
    Sender sender(Channel connection, Metadata headers, boolean isOpen) {
        Caller caller = GrpcHttpPort.caller(connection, encryption, null);
        if (caller.claim() instanceof Claim.Invalid invalid) {
            Audit.refusal(caller, "etcd", invalid.reason());
            throw new EtcdException(Status.Code.UNAUTHENTICATED, "etcdserver: " + invalid.reason());
        }
        String header = headers.containsKey(TOKEN) ? headers.get(TOKEN) : headers.get(AUTHORIZATION);
        if (isOpen || header == null || header.isEmpty() || !isEnabledFor(caller)) {
            return new Sender(caller, false);
        }
        String token =
                header.regionMatches(true, 0, BEARER, 0, BEARER.length()) ? header.substring(BEARER.length()) : header;
        if (token.startsWith(BASIC)) {
            return new Sender(GrpcHttpPort.caller(connection, encryption, token), false);
        }
        Tokens.Credentials credentials =
                tokens.orElseThrow().use(token, signers::chainOf).orElseThrow(EtcdError.INVALID_TOKEN::exception);
        return new Sender(new Caller(caller.host(), false, credentials.claim()), credentials.isExpired());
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

    /** Returns the token for {@linkplain #authenticate checked} credentials. */
    CompletableFuture<String> tokenFor(AuthenticateRequest request, TokenFormat format) {
        if (format == TokenFormat.PASSWORD) {
            return CompletableFuture.completedFuture(BasicLogin.header(request.getName(), request.getPassword()));
        }
        String token = tokens.orElseThrow().issue(request.getName(), request.getPassword());
        return format == TokenFormat.WITH_CHAIN
                ? CompletableFuture.completedFuture(token)
                : signers.publish(Tokens.signerOf(token)).thenApply(signer -> Tokens.withSigner(token, signer));
    }
}
