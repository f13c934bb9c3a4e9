package kvstore.net.link;

import io.grpc.Metadata;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import kvstore.net.Claim;
import org.jspecify.annotations.Nullable;

/** Basic authentication in the {@code authorization} header, for both gRPC and HTTP. */
public final class BasicLogin {
    static final Metadata.Key<String> HEADER = Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private static final String SCHEME = "Basic ";

    /** The first colon ends the name, so one within it is percent-encoded. No user's name has a percent sign. */
    private static final String ESCAPED_COLON = "%3A";

    private BasicLogin() {}

    public static String header(String user, String password) {
        String pair = user.replace(":", ESCAPED_COLON) + ":" + password;
        return SCHEME + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }

    /** Combines the connection's claim with the header, which may be absent. */
    public static Claim claim(Claim ofConnection, @Nullable String header) {
        if (header == null || ofConnection instanceof Claim.Unchecked || ofConnection instanceof Claim.Invalid) {
            return ofConnection;
        }
        String pair = header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
                ? decoded(header.substring(SCHEME.length()))
                : "";
        int colon = pair.indexOf(':');
        return colon < 0
                ? new Claim.Invalid("the header 'authorization' must be 'Basic', a blank, and user:password in Base64")
                : Claim.withPassword(
                        ofConnection, pair.substring(0, colon).replace(ESCAPED_COLON, ":"), pair.substring(colon + 1));
    }

    private static String decoded(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64.strip()), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return "";
        }
    }
}
