package kvstore.net;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The credentials that a caller has presented. A {@link Guard} decides what they authorize. */
public sealed interface Claim {
    /**
     * The claim of a plaintext connection, on a server that allows plaintext. There is no authentication, and
     * everything is allowed.
     */
    Claim UNCHECKED = new Unchecked();

    /** A TLS connection on which no password has been given yet. */
    Claim ANONYMOUS = new Anonymous();

    /** The certificate identity of all nodes and servers. */
    Claim NODE = new Certificate("node");

    /** The admin certificate. It always has all permissions, so the owner of the CA is never locked out. */
    Claim ADMIN = new Certificate("admin");

    /** Returns the caller's name for logging. */
    String name();

    /** Returns the claim that applies once the caller has supplied a password. */
    static Claim withPassword(Claim before, String user, String password) {
        return before instanceof Unchecked || before instanceof Invalid
                ? before
                : new Password(user, Password.digestOf(password));
    }

    /** See {@link #UNCHECKED}. */
    record Unchecked() implements Claim {
        @Override
        public String name() {
            return "anybody";
        }
    }

    /** See {@link #ANONYMOUS}. */
    record Anonymous() implements Claim {
        @Override
        public String name() {
            return "nobody";
        }
    }

    /** A verified client certificate. */
    record Certificate(String name) implements Claim {}

    /** An unverified password. It may become invalid while the connection is open. */
    record Password(String name, ByteString digest) implements Claim {
        /** Returns the SHA-256 digest. Passwords are long and random, so a fast hash is sufficient. */
        public static ByteString digestOf(String password) {
            try {
                return ByteString.copyFrom(
                        MessageDigest.getInstance("SHA-256").digest(password.getBytes(StandardCharsets.UTF_8)));
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every Java has SHA-256", e);
            }
        }
    }

    /** A connection that cannot be authenticated, with the reason. */
    record Invalid(String reason) implements Claim {
        @Override
        public String name() {
            return "nobody";
        }
    }
}
