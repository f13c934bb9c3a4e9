package kvstore.production.certs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.net.Address;
import kvstore.net.Claim;
import kvstore.net.link.CertificateSubject;
import kvstore.net.link.Certificates;
import kvstore.net.link.Pem;
import org.bouncycastle.util.IPAddress;

/**
 * The directory tree that {@code kv certs} writes: {@code authority} for the CA, and one directory for each node and
 * user, to be copied to its machine. Private keys are readable only by their owner.
 */
public final class CertificateDirectories {
    public static final String AUTHORITY = "authority";

    private static final String AUTHORITY_KEY = "ca.key";
    private static final Pattern HOST = Pattern.compile("(\\*\\.)?[A-Za-z0-9]([A-Za-z0-9._-]{0,250}[A-Za-z0-9])?");

    /** Index in {@link X509Certificate#getKeyUsage}. */
    private static final int KEY_CERT_SIGN = 5;

    private final Path root;
    private final Disk disk;
    private final Clock clock;

    public CertificateDirectories(Path root, Disk disk, Clock clock) {
        this.root = root;
        this.disk = disk;
        this.clock = clock;
    }

    /** Returns the directory of a node or user. Replaces colons and asterisks, which Windows forbids in file names. */
    public Path of(String name) {
        return root.resolve(name.replace(':', '_').replace('*', '_'));
    }

    public boolean has(String name) throws IOException {
        return disk.exists(of(name).resolve(Certificates.CERTIFICATE));
    }

    /** Creates the CA unless it exists, and returns whether it was created. */
    public boolean begin() throws IOException {
        if (disk.exists(of(AUTHORITY).resolve(Certificates.AUTHORITIES))) {
            return false;
        }
        if (has(Claim.ADMIN.name())) {
            throw noAuthority();
        }
        Identity made = CertificateAuthority.create(clock).identity();
        write(of(AUTHORITY), AUTHORITY_KEY, made.keyText());
        write(of(AUTHORITY), Certificates.AUTHORITIES, made.certificateText());
        return true;
    }

    /**
     * Validates the hosts of a node certificate.
     *
     * @throws IllegalArgumentException if a host is not a usable host name or IP address
     */
    public static void checkHosts(List<String> hosts) {
        for (String host : hosts) {
            if (!IPAddress.isValid(host) && !HOST.matcher(host).matches()) {
                throw new IllegalArgumentException(
                        "a certificate is for names and addresses of a machine, without a port, such as"
                                + " kv1.example.org or 10.0.0.1: host=" + host);
            }
            if (host.equalsIgnoreCase(AUTHORITY)
                    || host.equalsIgnoreCase(Claim.ADMIN.name())
                    || new Address(host, 1).isWildcard()) {
                throw new IllegalArgumentException(
                        "name the machine as others reach it, such as 10.0.0.1: host=" + host);
            }
        }
    }

    /** Creates a node's directory, named after the first host, or replaces its files. */
    public Path forNode(List<String> hosts, Duration life) throws IOException {
        checkHosts(hosts);
        return save(of(hosts.get(0)), authority().forNode(hosts, life));
    }

    /** Creates a user's directory, or replaces its files. */
    public Path forUser(String name, Duration life) throws IOException {
        return save(of(name), authority().forUser(name, life));
    }

    /** Reissues a certificate for the same subject and hosts, with a new key. */
    public Path renew(String name, Duration life) throws IOException {
        Path file = of(name).resolve(Certificates.CERTIFICATE);
        X509Certificate old = Pem.certificates(Pem.read(file, disk), file).get(0);
        String owner =
                CertificateSubject.nameIn(old).orElseThrow(() -> new IOException(file + " was not made by 'kv certs'"));
        return save(
                of(name),
                owner.equals(Claim.NODE.name())
                        ? authority().forNode(CertificateSubject.hostsIn(old), life)
                        : authority().forUser(owner, life));
    }

    private CertificateAuthority authority() throws IOException {
        Path directory = of(AUTHORITY);
        if (!disk.exists(directory.resolve(AUTHORITY_KEY))) {
            throw noAuthority();
        }
        Path file = directory.resolve(Certificates.AUTHORITIES);
        Identity identity = Identity.read(file, directory.resolve(AUTHORITY_KEY), disk);
        requireUsableCa(identity.certificate(), file);
        return new CertificateAuthority(identity, clock);
    }

    /**
     * Rejects a CA whose certificates would fail verification. Version 1 certificates have no extensions, and are
     * accepted as roots.
     */
    private void requireUsableCa(X509Certificate ca, Path file) throws IOException {
        boolean[] usage = ca.getKeyUsage();
        if ((ca.getVersion() > 1 && ca.getBasicConstraints() < 0) || (usage != null && !usage[KEY_CERT_SIGN])) {
            throw new IOException(
                    file + " is not a CA certificate; use one with CA:TRUE and the key usage keyCertSign");
        }
        Instant expiry = ca.getNotAfter().toInstant();
        if (expiry.isBefore(clock.instant())) {
            throw new IOException(
                    file + " has expired on " + expiry + "; create a new CA with 'kv certs create --dir DIR HOST...'");
        }
    }

    private IOException noAuthority() {
        return new IOException("there is no " + of(AUTHORITY).resolve(AUTHORITY_KEY)
                + ", which signs certificates; bring it back, or name the directory of 'kv certs create' with --dir");
    }

    /** Writes the certificate last, so that a directory with a certificate is complete. */
    private Path save(Path directory, Identity identity) throws IOException {
        write(directory, Certificates.AUTHORITIES, Pem.read(of(AUTHORITY).resolve(Certificates.AUTHORITIES), disk));
        write(directory, Certificates.KEY, identity.keyText());
        write(directory, Certificates.CERTIFICATE, identity.certificateText());
        return directory;
    }

    private void write(Path directory, String name, String text) throws IOException {
        disk.createDirectories(directory);
        Path next = directory.resolve(name + ".new");
        if (disk.exists(next)) {
            disk.delete(next);
        }
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        try (AppendFile file = name.endsWith(".key") ? disk.create(next) : disk.createPublic(next)) {
            file.append(bytes, 0, bytes.length);
            file.force();
        }
        disk.rename(next, directory.resolve(name));
        disk.forceDirectory(directory);
    }
}
