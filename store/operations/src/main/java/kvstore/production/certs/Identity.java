package kvstore.production.certs;

import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import kvstore.io.Disk;
import kvstore.net.link.Pem;

/** A certificate and its private key. */
public record Identity(X509Certificate certificate, PrivateKey key) {
    /** Reads a certificate and its private key from PEM files. */
    public static Identity read(Path certificate, Path key, Disk disk) throws IOException {
        X509Certificate first =
                Pem.certificates(Pem.read(certificate, disk), certificate).get(0);
        return new Identity(first, Pem.key(Pem.read(key, disk), first, key));
    }

    String certificateText() throws IOException {
        try {
            return Pem.text("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IOException("a certificate cannot be written: " + e.getMessage(), e);
        }
    }

    String keyText() {
        return Pem.text("PRIVATE KEY", key.getEncoded());
    }

    /** Returns the certificate's subject. Never includes the private key. */
    @Override
    public String toString() {
        return certificate.getSubjectX500Principal().toString();
    }
}
