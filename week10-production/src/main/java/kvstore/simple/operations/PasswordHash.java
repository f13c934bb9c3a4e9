package kvstore.simple.operations;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** A salted PBKDF2 hash. It verifies a password without revealing it. */
@SuppressWarnings("ArrayRecordComponent") // hashes are compared only by matches
public record PasswordHash(int iterations, byte[] salt, byte[] hash) {
    /** Makes each guess cost a few tenths of a second. */
    public static final int DEFAULT_ITERATIONS = 600_000;

    static final int SALT_BYTES = 16;

    private static final String ALGORITHM = "PBKDF2WithHmacSHA256";
    private static final int HASH_BITS = 256;

    /** Hashes a password with a new random salt. */
    public static PasswordHash of(String password, int iterations) {
        // exercise week10/simple-auth
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        return new PasswordHash(iterations, salt, derive(password, salt, iterations));
        // exercise ends
    }

    /** Returns whether this is the hash of a password. The time does not depend on where the hashes differ. */
    public boolean matches(String password) {
        // exercise week10/simple-auth
        return MessageDigest.isEqual(hash, derive(password, salt, iterations));
        // exercise ends
    }

    /** Computes the hash. Equal arguments give equal results. */
    public static byte[] derive(String password, byte[] salt, int iterations) {
        PBEKeySpec spec = new PBEKeySpec(password.toCharArray(), salt, iterations, HASH_BITS);
        // On a platform thread: a connection's virtual thread is not preempted, so logins would delay all other
        // clients.
        return CompletableFuture.supplyAsync(() -> derive(spec)).join();
    }

    private static byte[] derive(PBEKeySpec spec) {
        try {
            return SecretKeyFactory.getInstance(ALGORITHM).generateSecret(spec).getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK cannot hash passwords: algorithm=" + ALGORITHM, e);
        }
    }
}
