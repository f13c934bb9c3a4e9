package kvstore.production.certs;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kvstore.net.Claim;
import kvstore.net.link.CertificateSubject;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1Object;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.util.IPAddress;

/**
 * A certificate authority (CA). The keys that it generates are on the curve P-256, which every TLS client supports and
 * whose handshakes are fast. An external CA with an EC key can sign, too.
 */
public final class CertificateAuthority {
    /** Default validity period of an issued certificate. */
    public static final Duration DEFAULT_VALIDITY = Duration.ofDays(365);

    private static final Duration OWN_LIFE = Duration.ofDays(20 * 365L);

    /** Certificates are backdated by this much to tolerate clock skew. */
    private static final Duration CLOCKS_DIFFER = Duration.ofHours(1);

    private static final int SERIAL_BITS = 120;
    private static final int KEY_ID_BYTES = 20;

    private static final AlgorithmIdentifier ECDSA_WITH_SHA256 =
            new AlgorithmIdentifier(new ASN1ObjectIdentifier("1.2.840.10045.4.3.2"));

    private static final SecureRandom RANDOM = new SecureRandom();

    private final Identity own;
    private final Clock clock;

    /** Wraps an existing CA certificate and key. */
    public CertificateAuthority(Identity own, Clock clock) {
        this.own = own;
        this.clock = clock;
    }

    /** Creates a CA. Its name has a random suffix, so that error messages can distinguish two clusters. */
    public static CertificateAuthority create(Clock clock) {
        KeyPair keys = newKeys();
        X500Name name = nameOf("authority " + HexFormat.of().toHexDigits(RANDOM.nextInt()));
        List<Extension> extensions = List.of(
                extension(Extension.basicConstraints, true, new BasicConstraints(0)),
                extension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign)),
                extension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(idOf(keys.getPublic()))));
        X509Certificate certificate =
                sign(draft(name, keys.getPublic(), extensions, clock.instant(), OWN_LIFE), name, keys.getPrivate());
        return new CertificateAuthority(new Identity(certificate, keys.getPrivate()), clock);
    }

    public Identity identity() {
        return own;
    }

    /**
     * Issues a certificate for a node or server. It is also valid for client authentication to other nodes.
     *
     * @param hosts all host names and IP addresses at which the node is reached
     */
    public Identity forNode(List<String> hosts, Duration life) {
        GeneralName[] names = hosts.stream()
                .map(host ->
                        new GeneralName(IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                .toArray(GeneralName[]::new);
        KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        return issue(
                nameOf(Claim.NODE.name()),
                life,
                extension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes)),
                extension(Extension.subjectAlternativeName, false, new GeneralNames(names)));
    }

    /** Issues a client certificate. The user's permissions are stored in the cluster. */
    public Identity forUser(String name, Duration life) {
        return issue(
                nameOf(name),
                life,
                extension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth)));
    }

    Identity issue(X500Name subject, Duration life, Extension... special) {
        KeyPair keys = newKeys();
        List<Extension> extensions = new ArrayList<>(List.of(special));
        extensions.add(extension(Extension.basicConstraints, true, new BasicConstraints(false)));
        extensions.add(extension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature)));
        ownKeyId()
                .ifPresent(id -> extensions.add(
                        extension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(id))));
        X500Name issuer =
                X500Name.getInstance(own.certificate().getSubjectX500Principal().getEncoded());
        return new Identity(
                sign(draft(subject, keys.getPublic(), extensions, clock.instant(), life), issuer, own.key()),
                keys.getPrivate());
    }

    /**
     * Issued certificates must repeat the CA's own key identifier (RFC 5280, 4.2.1.2), whichever way that was derived.
     */
    private Optional<byte[]> ownKeyId() {
        return Optional.ofNullable(own.certificate().getExtensionValue(Extension.subjectKeyIdentifier.getId()))
                .map(value -> SubjectKeyIdentifier.getInstance(
                                ASN1OctetString.getInstance(value).getOctets())
                        .getKeyIdentifier());
    }

    private static X500Name nameOf(String name) {
        return new X500NameBuilder()
                .addRDN(BCStyle.O, CertificateSubject.ORGANISATION)
                .addRDN(BCStyle.CN, name)
                .build();
    }

    static Extension extension(ASN1ObjectIdentifier kind, boolean critical, ASN1Object value) {
        try {
            return new Extension(kind, critical, value.getEncoded());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static V3TBSCertificateGenerator draft(
            X500Name subject, PublicKey key, List<Extension> extensions, Instant now, Duration life) {
        V3TBSCertificateGenerator draft = new V3TBSCertificateGenerator();
        draft.setSerialNumber(new ASN1Integer(new BigInteger(SERIAL_BITS, RANDOM).setBit(SERIAL_BITS)));
        draft.setSubject(subject);
        draft.setSubjectPublicKeyInfo(SubjectPublicKeyInfo.getInstance(key.getEncoded()));
        draft.setStartDate(new Time(Date.from(now.minus(CLOCKS_DIFFER)), Locale.ROOT));
        draft.setEndDate(new Time(Date.from(now.plus(life)), Locale.ROOT));
        draft.setExtensions(new Extensions(extensions.toArray(Extension[]::new)));
        return draft;
    }

    static X509Certificate sign(V3TBSCertificateGenerator draft, X500Name issuer, PrivateKey key) {
        draft.setIssuer(issuer);
        draft.setSignature(ECDSA_WITH_SHA256);
        TBSCertificate content = draft.generateTBSCertificate();
        try {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(key);
            signature.update(content.getEncoded(ASN1Encoding.DER));
            ASN1Encodable[] parts = {content, ECDSA_WITH_SHA256, new DERBitString(signature.sign())};
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(new DERSequence(parts).getEncoded()));
        } catch (InvalidKeyException e) {
            throw new IllegalArgumentException(
                    "this CA has no EC key; issue the certificate with the tool that created the CA", e);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this Java cannot sign a certificate", e);
        }
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no elliptic curves; check its security providers", e);
        }
    }

    /** Derives a key identifier from the end of the encoded key, which is random. It only has to be unique. */
    private static byte[] idOf(PublicKey key) {
        byte[] encoded = key.getEncoded();
        return Arrays.copyOfRange(encoded, encoded.length - KEY_ID_BYTES, encoded.length);
    }
}
