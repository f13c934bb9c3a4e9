package kvstore.admin.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.io.RealDisk;
import kvstore.net.Claim;
import kvstore.net.Login;
import kvstore.production.certs.CertificateAuthority;
import kvstore.production.certs.CertificateDirectories;

/**
 * The certificates of a local cluster, in {@code certs} next to the node directories. Read access to them grants admin
 * rights.
 */
public final class LocalCertificates {
    private static final List<String> HOSTS = List.of("127.0.0.1", "localhost");

    /** Cached because a starting cluster is polled, and each new login would need a full TLS handshake. */
    private static final Map<Path, Login> LOGINS = new ConcurrentHashMap<>();

    private final CertificateDirectories directories;

    /** @param cluster the cluster's directory */
    LocalCertificates(Path cluster) {
        this.directories = new CertificateDirectories(cluster.resolve("certs"), RealDisk.instance(), Clock.systemUTC());
    }

    public boolean exist() throws IOException {
        return directories.has(Claim.ADMIN.name());
    }

    /** Creates the certificates. The admin's is written last, so it marks the set as complete. */
    public void create() throws IOException {
        var _ = directories.begin();
        directories.forNode(HOSTS, CertificateAuthority.DEFAULT_VALIDITY);
        directories.forUser(Claim.ADMIN.name(), CertificateAuthority.DEFAULT_VALIDITY);
    }

    /** Returns the admin's certificate directory, for a client's {@code --certs}. */
    public Path ofAdmin() {
        return directories.of(Claim.ADMIN.name());
    }

    Login login() throws IOException {
        if (!exist()) {
            return Login.NONE;
        }
        Login known = LOGINS.get(ofAdmin());
        Login login = known == null ? Login.certificates(ofAdmin()) : known;
        LOGINS.put(ofAdmin(), login);
        return login;
    }

    /** Returns the arguments for {@code kv node}. */
    List<String> arguments() throws IOException {
        return exist()
                ? List.of(
                        "--certs", directories.of(HOSTS.get(0)).toAbsolutePath().toString())
                : List.of();
    }
}
