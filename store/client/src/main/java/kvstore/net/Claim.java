package kvstore.net;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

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

    /** Returns the name that the caller claims. Logs and messages use {@link #loggedName}. */
    String name();

    /** Returns the caller's name, or a placeholder if the name might be a secret. */
    static String loggedName(Claim claim) {
        return claim instanceof Password password ? password.toString() : claim.name();
    }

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

    /**
     * An unverified password. It may become invalid while the connection is open. A client that swaps its arguments
     * sends the password as the name, so the name is logged only after a guard has found such a user.
     */
    final class Password implements Claim {
        private final String name;
        private final ByteString digest;
        private volatile boolean isNameConfirmed;

        /** @param digest the {@linkplain #digestOf digest} of the password */
        public Password(String name, ByteString digest) {
            this.name = name;
            this.digest = digest;
        }

        @Override
        public String name() {
            return name;
        }

        public ByteString digest() {
            return digest;
        }

        /** Records that a user of this name exists. */
        public void confirmName() {
            if (!isNameConfirmed) { // avoids a volatile write for every request
                isNameConfirmed = true;
            }
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Password that && name.equals(that.name) && digest.equals(that.digest);
        }

        @Override
        public int hashCode() {
            return Objects.hash(name, digest);
        }

        @Override
        public String toString() {
            return isNameConfirmed ? name : "an unknown user";
        }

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
