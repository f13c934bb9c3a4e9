package kvstore.course.live;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A random URL prefix that acts as an access token. Every local user can connect to a loopback port, but only the user
 * who was given the URL may access the store. The page uses relative URLs, so it needs no knowledge of the prefix.
 */
final class SecretPath {
    private static final int BYTES = 16;

    private final String path;

    private SecretPath(String path) {
        this.path = path;
    }

    /** Generates an unguessable prefix. */
    static SecretPath random() {
        byte[] random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        return new SecretPath("/" + HexFormat.of().formatHex(random));
    }

    /** Returns the rest of the path after the prefix, starting with a slash; empty if the prefix does not match. */
    Optional<String> pathAfterSecret(String requested) {
        int end = Math.min(path.length(), requested.length());
        boolean known = MessageDigest.isEqual( // constant-time comparison
                bytes(path), bytes(requested.substring(0, end)));
        return known && requested.startsWith("/", end) ? Optional.of(requested.substring(end)) : Optional.empty();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the prefix without a trailing slash. */
    @Override
    public String toString() {
        return path;
    }
}
