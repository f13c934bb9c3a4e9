package kvstore.net.link;

import com.google.protobuf.ByteString;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;

/**
 * A signature by the TLS key of a node. It carries the node's certificate, so any node that trusts the same CA can
 * verify it without a shared secret.
 *
 * @param chain the DER encodings of the node's certificate and of its intermediate CAs, concatenated
 */
public record NodeSignature(ByteString value, ByteString chain) {
    /**
     * Precedes every message. It is longer than the 32 bytes that a client chooses at the start of what a TLS 1.2
     * handshake signs with the same key, so no handshake yields a valid signature.
     */
    private static final ByteString CONTEXT =
            ByteString.copyFromUtf8("kvstore: a message that a node has signed outside a TLS handshake\0");

    /** Signs a message with the key in a node's certificate directory. */
    public static NodeSignature of(ByteString message, Certificates certificates) {
        SingleKeySelector own = certificates.current().own().orElseThrow();
        try {
            Signature signer = Pem.signatureFor(own.certificate().getPublicKey());
            signer.initSign(own.getPrivateKey(""));
            signer.update(CONTEXT.concat(message).toByteArray());
            ByteString chain = ByteString.EMPTY;
            for (X509Certificate certificate : own.chain()) {
                chain = chain.concat(ByteString.copyFrom(certificate.getEncoded()));
            }
            return new NodeSignature(ByteString.copyFrom(signer.sign()), chain);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key has already signed once, when it was loaded", e);
        }
    }

    /** Returns whether a node with a valid certificate from one of the trusted CAs has signed the message. */
    public boolean isValidFor(ByteString message, Certificates trusted) {
        try {
            X509Certificate[] signer = parse(chain);
            if (signer.length == 0) {
                return false;
            }
            trusted.current().trust().checkServer(signer, "the signer's certificate");
            Signature verifier = Pem.signatureFor(signer[0].getPublicKey());
            verifier.initVerify(signer[0].getPublicKey());
            verifier.update(CONTEXT.concat(message).toByteArray());
            return verifier.verify(value.toByteArray());
        } catch (GeneralSecurityException malformedOrUntrusted) {
            return false;
        }
    }

    /** Returns the SHA-256 digest of a {@link #chain}. */
    public static ByteString fingerprintOf(ByteString chain) {
        try {
            return ByteString.copyFrom(MessageDigest.getInstance("SHA-256").digest(chain.toByteArray()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** Returns whether a {@link #chain} can no longer verify any signature, whichever CAs are trusted. */
    public static boolean hasExpired(ByteString chain, Instant now) {
        try {
            X509Certificate[] signer = parse(chain);
            return signer.length == 0 || signer[0].getNotAfter().toInstant().isBefore(now);
        } catch (CertificateException malformed) {
            return true;
        }
    }

    private static X509Certificate[] parse(ByteString chain) throws CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(chain.newInput())
                .toArray(X509Certificate[]::new);
    }
}
