package kvstore.net.link;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.spec.ECParameterSpec;
import java.util.HexFormat;

/**
 * Wraps algorithm-specific private keys in a PKCS #8 {@code PrivateKeyInfo} (RFC 5208), the only encoding that the JDK
 * parses.
 */
final class Pkcs8 {
    private static final int OCTET_STRING = 0x04;
    private static final int SEQUENCE = 0x30;

    /** In a DER length, marks the first byte as the number of length bytes that follow. */
    private static final int LONG_FORM = 0x80;

    private static final byte[] VERSION_0 = HexFormat.of().parseHex("020100");
    private static final byte[] NULL = HexFormat.of().parseHex("0500");

    /** OID 1.2.840.113549.1.1.1. */
    private static final byte[] RSA_ENCRYPTION = HexFormat.of().parseHex("06092a864886f70d010101");

    /** OID 1.2.840.10045.2.1. */
    private static final byte[] EC_PUBLIC_KEY = HexFormat.of().parseHex("06072a8648ce3d0201");

    private Pkcs8() {}

    /** Wraps the content of an {@code RSA PRIVATE KEY} block. */
    static byte[] fromPkcs1(byte[] key) {
        return wrap(RSA_ENCRYPTION, NULL, key);
    }

    /** Wraps the content of an {@code EC PRIVATE KEY} block. */
    static byte[] fromSec1(byte[] key, ECParameterSpec curve) throws GeneralSecurityException, IOException {
        AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
        parameters.init(curve);
        return wrap(EC_PUBLIC_KEY, parameters.getEncoded(), key);
    }

    private static byte[] wrap(byte[] algorithm, byte[] parameters, byte[] key) {
        return der(SEQUENCE, VERSION_0, der(SEQUENCE, algorithm, parameters), der(OCTET_STRING, key));
    }

    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream element = new ByteArrayOutputStream();
        element.write(tag);
        int length = content.size();
        int lengthBytes = Math.max(1, (BigInteger.valueOf(length).bitLength() + 7) / Byte.SIZE);
        if (length >= LONG_FORM) {
            element.write(LONG_FORM | lengthBytes);
        }
        for (int i = lengthBytes - 1; i >= 0; i--) {
            element.write(length >>> (i * Byte.SIZE));
        }
        element.writeBytes(content.toByteArray());
        return element.toByteArray();
    }
}
