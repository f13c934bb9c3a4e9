package kvstore.etcd.server;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import kvstore.net.Claim;
import kvstore.net.link.Certificates;
import kvstore.net.link.NodeSignature;

/**
 * Issues and verifies the signed, expiring tokens of etcd's {@code Authenticate}.
 *
 * <p>A node signs with its TLS key. Every node therefore accepts the token, also after a restart, and no backup has a
 * secret with which to forge one. The signature covers the hash of the password, which the token does not contain, so
 * dropping a password revokes its tokens.
 *
 * <p><b>Format.</b> {@code user.issued.signature.certificates}, with the time in epoch seconds, and the other parts in
 * URL-safe Base64.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Tokens {
    /** Also the tolerated difference between the clocks of two nodes. */
    static final Duration LIFETIME = Duration.ofHours(1);

    private static final int MAX_VERIFIED = 10_000;

    private final Certificates certificates;
    private final Function<String, List<ByteString>> passwordHashes;
    private final InstantSource clock;

    /** By token without its certificates. Verifying a signature takes far longer than serving a request. */
    private final Map<String, Verified> verified = new ConcurrentHashMap<>();

    private record Verified(Claim claim, long issuedSeconds) {}

    /** @param passwordHashes returns the current ones of a user, newest last */
    Tokens(Certificates certificates, Function<String, List<ByteString>> passwordHashes, InstantSource clock) {
        this.certificates = certificates;
        this.passwordHashes = passwordHashes;
        this.clock = clock;
    }

    /** Returns a token for credentials that the caller has checked. */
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

    /**
     * Returns the credentials for which a token stands; empty if it is malformed or has expired. If its signature fits
     * no password that this node knows, they have a wrong password, because only their check can tell a revoked token
     * from a node that lags.
     */
    Optional<Claim> claimOf(String token) {
        String key = token.substring(0, token.lastIndexOf('.') + 1);
        Verified known = verified.get(key);
        if (known != null) {
            return isCurrent(known.issuedSeconds) ? Optional.of(known.claim) : Optional.empty();
        }
        String[] parts = token.split("\\.", -1);
        try {
            return parts.length == 4 && isCurrent(Long.parseLong(parts[1]))
                    ? Optional.of(verify(
                            key,
                            decode(parts[0]).toStringUtf8(),
                            Long.parseLong(parts[1]),
                            new NodeSignature(decode(parts[2]), decode(parts[3]))))
                    : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private boolean isCurrent(long issuedSeconds) {
        long now = clock.instant().getEpochSecond();
        return issuedSeconds > now - LIFETIME.toSeconds() && issuedSeconds < now + LIFETIME.toSeconds();
    }

    private Claim verify(String key, String user, long issuedSeconds, NodeSignature signature) {
        for (ByteString hash : passwordHashes.apply(user).reversed()) {
            if (signature.isValidFor(message(user, issuedSeconds, hash), certificates)) {
                if (verified.size() >= MAX_VERIFIED) {
                    verified.clear();
                }
                Claim claim = new Claim.Password(user, hash);
                verified.put(key, new Verified(claim, issuedSeconds));
                return claim;
            }
        }
        return new Claim.Password(user, ByteString.EMPTY);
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
