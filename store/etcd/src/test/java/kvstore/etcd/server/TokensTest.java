package kvstore.etcd.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import kvstore.io.RealDisk;
import kvstore.net.Claim;
import kvstore.net.link.Certificates;
import kvstore.production.certs.CertificateAuthority;
import kvstore.production.certs.CertificateDirectories;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokensTest {
    private static final String PASSWORD = "correct-horse";
    private static final ByteString HASH = Claim.Password.digestOf(PASSWORD);
    private static final Optional<Claim> ANN = Optional.of(new Claim.Password("ann.b", HASH));

    @TempDir
    static Path directory;

    private final List<ByteString> hashes = new ArrayList<>(List.of(HASH));
    private Instant now = Instant.now();

    @BeforeAll
    static void createCertificates() throws IOException {
        for (String cluster : List.of("own", "other")) {
            CertificateDirectories certificates =
                    new CertificateDirectories(directory.resolve(cluster), RealDisk.instance(), Clock.systemUTC());
            var _ = certificates.begin();
            certificates.forNode(List.of("n1"), CertificateAuthority.DEFAULT_VALIDITY);
            certificates.forNode(List.of("n2"), CertificateAuthority.DEFAULT_VALIDITY);
            certificates.forUser("sam", CertificateAuthority.DEFAULT_VALIDITY);
        }
    }

    private Tokens at(String certificates) throws IOException {
        return new Tokens(Certificates.in(directory.resolve(certificates)), user -> hashes, () -> now);
    }

    /** Returns the credentials of a token that has not expired. */
    private static Optional<Claim> claimOf(Tokens node, String token) {
        return node.use(token, chain -> chain)
                .filter(found -> !found.isExpired())
                .map(Tokens.Credentials::claim);
    }

    @Test
    void tokenIsValidUntilANodeHasNotSeenItForItsLifetime() throws IOException {
        String token = at("own/n1").issue("ann.b", PASSWORD);
        Tokens other = at("own/n2");

        for (int use = 0; use < 3; use++) {
            now = now.plus(Tokens.LIFETIME).minusSeconds(1);
            assertThat(claimOf(other, token)).isEqualTo(ANN);
        }
        assertThat(claimOf(at("own/n2"), token)).as("never seen").isEmpty();

        now = now.plus(Tokens.LIFETIME);
        assertThat(claimOf(other, token)).as("idle").isEmpty();
        assertThat(other.use(token, chain -> chain))
                .as("a late use revives nothing")
                .contains(new Tokens.Credentials(ANN.orElseThrow(), true));
    }

    @Test
    @LongTest
    void tokenInUseOutlastsTheLoginsOfOtherClients() throws IOException {
        Tokens node = at("own/n1");
        String token = node.issue("ann.b", PASSWORD);

        for (int login = 0; login <= Tokens.MAX_VERIFIED; login++) {
            now = now.plusSeconds(1);
            assertThat(claimOf(node, node.issue("ann.b", PASSWORD))).isEqualTo(ANN);
            assertThat(claimOf(node, token)).isEqualTo(ANN);
        }
    }

    @Test
    void nodeWhoseClockIsBehindAcceptsAToken() throws IOException {
        String token = at("own/n1").issue("ann.b", PASSWORD);

        now = now.minusSeconds(600);

        assertThat(claimOf(at("own/n2"), token)).isEqualTo(ANN);
    }

    @Test
    void tokenContainsNeitherThePasswordNorItsHash() throws IOException {
        String[] parts = at("own/n1").issue("ann.b", PASSWORD).split("\\.", -1);

        assertThat(List.of(parts[0], parts[2], parts[3]))
                .map(part -> new String(Base64.getUrlDecoder().decode(part), ISO_8859_1))
                .noneMatch(part -> part.contains(PASSWORD) || part.contains(HASH.toString(ISO_8859_1)));
    }

    @Test
    void tokenSurvivesASecondPasswordButNotTheEndOfItsOwn() throws IOException {
        String token = at("own/n1").issue("ann.b", PASSWORD);

        hashes.add(Claim.Password.digestOf("second"));
        assertThat(claimOf(at("own/n2"), token)).isEqualTo(ANN);

        hashes.removeFirst();
        assertHasNoPassword(claimOf(at("own/n2"), token));
    }

    @ParameterizedTest
    @ValueSource(strings = {"other/n1", "own/sam"})
    void onlyANodeOfTheClusterCanIssueAToken(String issuer) throws IOException {
        assertHasNoPassword(claimOf(at("own/n2"), at(issuer).issue("ann.b", PASSWORD)));
    }

    @Test
    void tokenWithAnotherTimeOrWithoutCertificatesIsInvalid() throws IOException {
        String token = at("own/n1").issue("ann.b", PASSWORD);
        long issued = now.getEpochSecond();

        assertHasNoPassword(claimOf(at("own/n2"), token.replace("." + issued + ".", "." + (issued + 1) + ".")));
        assertHasNoPassword(claimOf(at("own/n2"), token.substring(0, token.lastIndexOf('.') + 1)));
        assertHasNoPassword(claimOf(at("own/n2"), token.substring(0, token.lastIndexOf('.') + 41)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "...", "ofEtcd.17", "a.b.c", "a.99999999999999999999.c.d"})
    void malformedTokenIsRejected(String token) throws IOException {
        assertThat(claimOf(at("own/n1"), token)).isEmpty();
    }

    private static void assertHasNoPassword(Optional<Claim> claim) {
        assertThat(claim).contains(new Claim.Password("ann.b", ByteString.EMPTY));
    }
}
