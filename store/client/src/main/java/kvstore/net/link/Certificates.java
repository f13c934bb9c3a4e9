package kvstore.net.link;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import kvstore.base.Reasons;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A reloadable directory of TLS files: {@code ca.crt} with the trusted CAs, {@code tls.crt} with the local certificate,
 * and {@code tls.key} with its private key.
 *
 * <p>The files are reloaded on first use after a minute, and by {@link #reload}. The previous certificates stay in use
 * until the new files are consistent with each other and pass every {@code checkFor…} method that has succeeded on this
 * object. A running server therefore never switches to a certificate that it would reject at startup.
 *
 * <p><b>Threads.</b> Any.
 */
public final class Certificates {
    public static final String AUTHORITIES = "ca.crt";
    public static final String CERTIFICATE = "tls.crt";
    public static final String KEY = "tls.key";

    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);

    private static final long AGAIN_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Path path;
    private final Disk disk;
    private final LongSupplier nanoTime;

    // Guarded by this.
    private Loaded loaded;
    private long readNanos;
    private String trouble = "";
    private final List<Check> checks = new ArrayList<>();

    private interface Check {
        void verify(SingleKeySelector own, PeerVerifier trust) throws CertificateException;
    }

    /**
     * One loaded version of the files. Each has its own SSL context, so that sessions from earlier certificates are not
     * resumed.
     *
     * @param texts the file contents: {@code ca.crt} alone, or all three
     * @param firstToExpire the certificate that expires first in the local certificate's chain
     */
    record Loaded(
            List<String> texts,
            List<String> authorityFingerprints,
            SSLContext context,
            PeerVerifier trust,
            Optional<SingleKeySelector> own,
            Optional<X509Certificate> firstToExpire) {}

    private Certificates(Path path, Disk disk, LongSupplier nanoTime) throws IOException {
        this.path = path;
        this.disk = disk;
        this.nanoTime = nanoTime;
        this.loaded = load(texts());
        this.readNanos = nanoTime.getAsLong();
    }

    /**
     * Loads the certificates.
     *
     * @param path the directory, or just the CA file for a client without a certificate of its own
     */
    public static Certificates in(Path path) throws IOException {
        return in(path, RealDisk.instance(), System::nanoTime);
    }

    /** Like {@link #in(Path)}, with the given disk and clock. */
    public static Certificates in(Path path, Disk disk, LongSupplier nanoTime) throws IOException {
        return new Certificates(path, disk, nanoTime);
    }

    private List<String> texts() throws IOException {
        if (!disk.isDirectory(path)) {
            return List.of(Pem.read(path, disk));
        }
        String authorities = Pem.read(path.resolve(AUTHORITIES), disk);
        return disk.exists(path.resolve(CERTIFICATE)) || disk.exists(path.resolve(KEY))
                ? List.of(authorities, Pem.read(path.resolve(CERTIFICATE), disk), Pem.read(path.resolve(KEY), disk))
                : List.of(authorities);
    }

    private Loaded load(List<String> texts) throws IOException {
        Optional<SingleKeySelector> own = Optional.empty();
        if (texts.size() > 1) {
            List<X509Certificate> chain = Pem.certificates(texts.get(1), path.resolve(CERTIFICATE));
            own = Optional.of(new SingleKeySelector(chain, Pem.key(texts.get(2), chain.get(0), path.resolve(KEY))));
        }
        List<X509Certificate> authorities =
                Pem.certificates(texts.get(0), disk.isDirectory(path) ? path.resolve(AUTHORITIES) : path);
        Optional<X509Certificate> firstToExpire = own.map(key -> ChainExpiry.firstToExpire(
                key.certificate(),
                Stream.concat(Stream.of(key.chain()), authorities.stream()).toList()));
        try {
            PeerVerifier trust = new PeerVerifier(authorities);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(own.stream().toArray(KeyManager[]::new), new TrustManager[] {trust}, null);
            MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
            List<String> fingerprints = authorities.stream()
                    .map(authority -> sha256.digest(authority.getPublicKey().getEncoded()))
                    .map(HexFormat.of()::formatHex)
                    .toList();
            return new Loaded(texts, fingerprints, context, trust, own, firstToExpire);
        } catch (GeneralSecurityException e) {
            throw new IOException("this Java cannot use the certificates in " + path + ": " + e.getMessage(), e);
        }
    }

    synchronized Loaded current() {
        if (nanoTime.getAsLong() - readNanos >= AGAIN_NANOS) {
            var _ = reload();
        }
        return loaded;
    }

    /**
     * Reloads the files now. Only new connections are affected.
     *
     * @return false if the files were rejected; {@link #trouble} has the reason, which is also logged once
     */
    public synchronized boolean reload() {
        readNanos = nanoTime.getAsLong();
        try {
            List<String> texts = texts();
            if (texts.size() < loaded.texts.size()) {
                throw new IOException("there is no " + path.resolve(CERTIFICATE) + " any more");
            }
            if (!texts.equals(loaded.texts)) {
                Loaded candidate = load(texts);
                for (Check check : checks) {
                    verify(check, candidate);
                }
                loaded = candidate;
            }
            trouble = "";
        } catch (IOException e) {
            String found = "the earlier certificates stay in use: " + Reasons.of(e);
            if (!found.equals(trouble)) {
                LOG.warn("{}", found);
            }
            trouble = found;
        }
        return trouble.isEmpty();
    }

    /** Returns the contents of the CA file. */
    public String authorities() {
        return current().texts.get(0);
    }

    /** Returns the SHA-256 hash of each trusted CA's public key, in hexadecimal. */
    public List<String> authorityFingerprints() {
        return current().authorityFingerprints;
    }

    /** Returns the local certificate, if there is one. */
    public Optional<X509Certificate> own() {
        return current().own.map(SingleKeySelector::certificate);
    }

    /**
     * Returns the first to expire of this process's certificate, its intermediate CAs and its root CA; empty if the
     * process has no certificate.
     */
    public Optional<X509Certificate> firstToExpire() {
        return current().firstToExpire;
    }

    /** Returns the reason why the current files were rejected; empty if they are in use. */
    public synchronized String trouble() {
        var _ = current();
        return trouble;
    }

    /**
     * Requires, now and on every reload, a server's certificate: its subject, key usage, validity period and chain to
     * {@code ca.crt}.
     *
     * @throws IOException if the certificate in use fails the check
     */
    public void checkForServer() throws IOException {
        require((own, trust) -> trust.checkServer(own.chain(), certificateFile()));
    }

    /**
     * Requires, now and on every reload, a certificate that is valid for {@code host}.
     *
     * @throws IOException if the certificate in use fails the check
     */
    public void checkForHost(String host) throws IOException {
        require((own, trust) -> {
            if (!CertificateSubject.matchesHost(own.certificate(), host)) {
                List<String> hosts = CertificateSubject.hostsIn(own.certificate());
                throw new CertificateException(certificateFile() + " is for "
                        + (hosts.isEmpty() ? "no host" : String.join(", ", hosts)) + ", and not for " + host
                        + "; use this machine's certificate, or create one with 'kv certs create " + host + "'");
            }
        });
    }

    /**
     * Requires, now and on every reload, the extended key usage {@code clientAuth}, which a node needs to connect to
     * its peers.
     *
     * @throws IOException if the certificate in use fails the check
     */
    public void checkForClientAuth() throws IOException {
        require((own, trust) -> PeerVerifier.checkClientAuth(own.certificate(), certificateFile()));
    }

    private synchronized void require(Check check) throws IOException {
        verify(check, current());
        checks.add(check);
    }

    private void verify(Check check, Loaded candidate) throws IOException {
        SingleKeySelector own = candidate.own.orElseThrow(
                () -> new IOException("a server needs a directory with " + AUTHORITIES + ", " + CERTIFICATE + " and "
                        + KEY + ", which " + path + " is not; 'kv certs create HOST' makes one"));
        try {
            check.verify(own, candidate.trust);
        } catch (CertificateException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private String certificateFile() {
        return path.resolve(CERTIFICATE).toString();
    }
}
