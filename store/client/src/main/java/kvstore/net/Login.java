package kvstore.net;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.net.link.BasicLogin;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;

/**
 * A client's TLS settings and credentials. Immutable.
 *
 * <pre>{@code
 * KvClient.connect(addresses, Login.certificates(Path.of("certs/admin")));
 * KvClient.connect(addresses, Login.certificates(Path.of("ca.crt")).withPassword("shop", password));
 * }</pre>
 */
public final class Login {
    /** Plaintext, for servers without certificates. */
    public static final Login NONE = of(Encryption.NONE);

    private final Encryption encryption;
    private final String authorization;

    private Login(Encryption encryption, String authorization) {
        this.encryption = encryption;
        this.authorization = authorization;
    }

    /** Returns the login of a server that connects to other servers with its own certificate. */
    public static Login of(Encryption encryption) {
        return new Login(encryption, "");
    }

    /**
     * Returns a login that uses TLS. The files are reloaded every minute, so a renewed certificate needs no restart.
     *
     * @param path a directory with {@code ca.crt}, {@code tls.crt} and {@code tls.key}; a user with a password needs
     *     only {@code ca.crt}, and may pass that file directly
     * @throws IOException if the files cannot be read or do not match
     */
    public static Login certificates(Path path) throws IOException {
        return of(Encryption.with(Certificates.in(path)));
    }

    /**
     * Returns a login that authenticates as a cluster user.
     *
     * @throws IllegalArgumentException if this login does not use TLS, which would expose the password
     */
    public Login withPassword(String user, String password) {
        if (encryption.certificates().isEmpty()) {
            throw new IllegalArgumentException(
                    "a password is only sent over TLS; name the cluster's ca.crt with --certs or KV_CERTS: user="
                            + user);
        }
        return new Login(encryption, BasicLogin.header(user, password));
    }

    public Encryption encryption() {
        return encryption;
    }

    /** Returns the value of the {@code authorization} header; empty without a password. */
    public String authorization() {
        return authorization;
    }
}
