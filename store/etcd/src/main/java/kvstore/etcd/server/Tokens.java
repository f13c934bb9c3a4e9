package kvstore.etcd.server;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import kvstore.net.Claim;
import kvstore.net.link.Certificates;
import kvstore.net.link.NodeSignature;

/**
 * Issues and verifies the signed tokens of etcd's {@code Authenticate}.
 *
 * <p>A node signs with its TLS key. Every node therefore accepts the token, also after a restart, and no backup has a
 * secret with which to forge one. The signature covers the hash of the password, which the token does not contain, so
 * dropping a password revokes its tokens.
 *
 * <p><b>Expiry.</b> As in etcd, each use restarts a token's lifetime on the node that receives it.
 *
 * <p><b>Format.</b> {@code user.issued.signature.signer}, with the time in epoch seconds, and the other parts in
 * URL-safe Base64. The signer is the node's certificate chain, or its fingerprint among the {@link Signers}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Tokens {
    /** Also the tolerated difference between the clocks of two nodes. Tests of real clients shorten it. */
    static final Duration LIFETIME = Duration.ofSeconds(Long.getLong("kvstore.etcd.tokenSeconds", 3600));

    static final int MAX_VERIFIED = 10_000;

    private final Certificates certificates;
    private final Function<String, List<ByteString>> passwordHashes;
    private final InstantSource clock;

    /** By token without its signer. Verifying a signature takes far longer than serving a request. */
    private final Map<String, Verified> verified = new ConcurrentHashMap<>();

    /** The credentials for which a token stands. */
    record Credentials(Claim claim, boolean isExpired) {}

    /** @param usedSeconds the time of the last use on this node, or else of the login */
    private record Verified(Claim claim, long usedSeconds) {}

    /** @param passwordHashes returns the current ones of a user, newest last */
    Tokens(Certificates certificates, Function<String, List<ByteString>> passwordHashes, InstantSource clock) {
        this.certificates = certificates;
        this.passwordHashes = passwordHashes;
        this.clock = clock;
    }

    /** Returns a token, with the whole certificate chain, for credentials that the caller has checked. */
    String issue(String user, String password) {
        long now = clock.instant().getEpochSecond();
        NodeSignature signature = NodeSignature.of(message(user, now, Claim.Password.digestOf(password)), certificates);
        return String.join(
                ".",
                encode(ByteString.copyFromUtf8(user)),
                Long.toString(now),
                encode(signature.value()),
                encode(signature.chain()));
    }

    static ByteString signerOf(String token) {
        return decode(token.substring(token.lastIndexOf('.') + 1));
    }

    static String withSigner(String token, ByteString signer) {
        return withoutSigner(token) + encode(signer);
    }

    private static String withoutSigner(String token) {
        return token.substring(0, token.lastIndexOf('.') + 1);
    }

    /**
     * Verifies a token, and restarts its lifetime unless it has expired. Returns empty if it is malformed. If its
     * signature fits no password that this node knows, the credentials have a wrong password, because only their check
     * can tell a revoked token from a node that lags.
     *
     * @param chainOf returns the certificate chain of a signer
     */
    Optional<Credentials> use(String token, UnaryOperator<ByteString> chainOf) {
        String key = withoutSigner(token);
        Verified known = verified.get(key);
        if (known != null) {
            return Optional.of(touch(key, known));
        }
        String[] parts = token.split("\\.", -1);
        try {
            return parts.length == 4
                    ? Optional.of(verify(
                            key,
                            decode(parts[0]).toStringUtf8(),
                            Long.parseLong(parts[1]),
                            new NodeSignature(decode(parts[2]), chainOf.apply(decode(parts[3])))))
                    : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private Credentials touch(String key, Verified token) {
        long now = clock.instant().getEpochSecond();
        boolean isExpired = Math.abs(now - token.usedSeconds) >= LIFETIME.toSeconds();
        if (!isExpired && now > token.usedSeconds) {
            verified.put(key, new Verified(token.claim, now));
        }
        return new Credentials(token.claim, isExpired);
    }

    private Credentials verify(String key, String user, long issuedSeconds, NodeSignature signature) {
        for (ByteString hash : passwordHashes.apply(user).reversed()) {
            if (signature.isValidFor(message(user, issuedSeconds, hash), certificates)) {
                if (verified.size() >= MAX_VERIFIED) {
                    evictHalf();
                }
                Verified token = new Verified(new Claim.Password(user, hash), issuedSeconds);
                verified.putIfAbsent(key, token);
                return touch(key, token);
            }
        }
        return new Credentials(new Claim.Password(user, ByteString.EMPTY), false);
    }

    /** Evicts the least recently used tokens. Their lifetime then counts from their login again. */
    private void evictHalf() {
        verified.entrySet().stream()
                .sorted(Comparator.comparingLong(token -> token.getValue().usedSeconds))
                .limit(MAX_VERIFIED / 2)
                .forEach(token -> verified.remove(token.getKey(), token.getValue()));
    }

    private static ByteString message(String user, long issuedSeconds, ByteString passwordHash) {
        return ByteString.copyFromUtf8("etcd token " + issuedSeconds + " " + user + " ")
                .concat(passwordHash);
    }

    private static String encode(ByteString bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray());
    }

    private static ByteString decode(String text) {
        return ByteString.copyFrom(Base64.getUrlDecoder().decode(text));
    }
}
