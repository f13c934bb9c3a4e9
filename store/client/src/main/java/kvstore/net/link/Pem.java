package kvstore.net.link;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import kvstore.io.Disk;
import kvstore.io.ReadFile;

/** Reads and writes certificates and keys in PEM format. */
public final class Pem {
    private static final int MAX_BYTES = 1 << 20;

    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");

    private Pem() {}

    /** Reads a PEM file. Also accepts UTF-16, which Windows editors and shells may produce. */
    public static String read(Path file, Disk disk) throws IOException {
        if (!disk.exists(file)) {
            throw new IOException("there is no " + file + "; 'kv certs create' makes directories of certificates");
        }
        try (ReadFile in = disk.openRead(file)) {
            if (in.size() == 0) {
                throw new IOException(
                        file + " is empty, or is a pipe; give a regular file with a certificate or a key");
            }
            if (in.size() > MAX_BYTES) {
                throw new IOException(
                        file + " has " + in.size() + " bytes, which is too much for a certificate or a key");
            }
            byte[] bytes = new byte[(int) in.size()];
            in.read(0, bytes, 0, bytes.length);
            boolean isWide = bytes.length > 1 && (bytes[0] & 0xFE) == 0xFE;
            return new String(bytes, isWide ? StandardCharsets.UTF_16 : StandardCharsets.ISO_8859_1);
        }
    }

    /**
     * Parses all certificates in a text, which must contain at least one.
     *
     * @param file for messages
     */
    public static List<X509Certificate> certificates(String text, Path file) throws IOException {
        List<X509Certificate> found = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (byte[] block : blocks(text, "CERTIFICATE")) {
                found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block)));
            }
        } catch (CertificateException | IllegalArgumentException e) {
            throw new IOException(file + " has a damaged certificate; copy the file again", e);
        }
        if (found.isEmpty()) {
            throw new IOException(file + " has no certificate as text, from '-----BEGIN CERTIFICATE-----' to its end;"
                    + " 'openssl x509 -inform der' converts a binary one");
        }
        return found;
    }

    /**
     * Parses the private key of a certificate: an unencrypted PKCS #8, PKCS #1 or SEC 1 block.
     *
     * @param file for messages
     * @throws IOException if there is no such block, or the key does not match the certificate
     */
    public static PrivateKey key(String text, X509Certificate certificate, Path file) throws IOException {
        PublicKey publicKey = certificate.getPublicKey();
        try {
            Signature signature = signatureFor(publicKey);
            PrivateKey key = KeyFactory.getInstance(publicKey.getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(pkcs8(text, publicKey, file)));
            if (!isPair(key, publicKey, signature)) {
                throw new InvalidKeyException("another key");
            }
            return key;
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(
                    "the certificate beside " + file + " has an unsupported key type, " + publicKey.getAlgorithm()
                            + "; issue it with an RSA, ECDSA or Ed25519 key",
                    e);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(file + " is not the key of the certificate beside it; copy both files again", e);
        }
    }

    private static byte[] pkcs8(String text, PublicKey publicKey, Path file)
            throws GeneralSecurityException, IOException {
        List<byte[]> pkcs8 = blocks(text, "PRIVATE KEY");
        if (!pkcs8.isEmpty()) {
            return pkcs8.get(0);
        }
        List<byte[]> pkcs1 = blocks(text, "RSA PRIVATE KEY");
        if (!pkcs1.isEmpty()) {
            return Pkcs8.fromPkcs1(pkcs1.get(0));
        }
        List<byte[]> sec1 = blocks(text, "EC PRIVATE KEY");
        if (sec1.isEmpty()) {
            throw new IOException(file + " has no unencrypted private key in PEM format (PKCS #8, PKCS #1 or SEC 1);"
                    + " 'openssl pkey -in " + file + "' converts other formats and removes a passphrase");
        }
        if (!(publicKey instanceof ECPublicKey ecKey)) {
            throw new InvalidKeyException("an EC key for a certificate of type " + publicKey.getAlgorithm());
        }
        return Pkcs8.fromSec1(sec1.get(0), ecKey.getParams());
    }

    private static boolean isPair(PrivateKey key, PublicKey publicKey, Signature signature)
            throws GeneralSecurityException {
        byte[] message = publicKey.getEncoded(); // any bytes will do
        signature.initSign(key);
        signature.update(message);
        byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        signature.update(message);
        return signature.verify(signed);
    }

    static Signature signatureFor(PublicKey key) throws NoSuchAlgorithmException {
        return Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "RSA" -> "SHA256withRSA";
                    case "DSA" -> "SHA256withDSA";
                    case "EdDSA", "Ed25519", "Ed448" -> "EdDSA";
                    default -> throw new NoSuchAlgorithmException(key.getAlgorithm());
                });
    }

    private static List<byte[]> blocks(String text, String label) {
        return BLOCK.matcher(text)
                .results()
                .filter(block -> block.group(1).equals(label))
                .map(block -> Base64.getMimeDecoder().decode(block.group(2)))
                .toList();
    }

    /** Encodes one PEM block, with a label such as {@code CERTIFICATE}. */
    public static String text(String label, byte[] content) {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }
}
