package kvstore.production.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import kvstore.io.RealDisk;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import kvstore.production.certs.CertificateDirectories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityWarningsTest {
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, false",
        "localhost, false",
        "::1, false",
        "0.0.0.0, true",
        "10.0.0.1, true",
        "kv1.test, true",
        "127.example, true"
    })
    void aServerWithoutCertificatesWarnsIfOtherMachinesReachIt(String host, boolean warns) {
        assertThat(SecurityWarnings.ofOpenDoor(host, Encryption.NONE).isPresent())
                .isEqualTo(warns);
    }

    @Test
    void aCertificateIsToBeRenewedThreeWeeksBeforeItExpires(@TempDir Path directory) throws IOException {
        CertificateDirectories made = new CertificateDirectories(directory, RealDisk.instance(), Clock.systemUTC());
        var _ = made.begin();
        Certificates certificates = Certificates.in(made.forNode(List.of("10.0.0.2"), Duration.ofDays(22)));

        assertThat(SecurityWarnings.ofCertificates(certificates, Instant.now())).isEmpty();
        assertThat(SecurityWarnings.ofCertificates(certificates, Instant.now().plus(Duration.ofDays(2))))
                .singleElement()
                .asString()
                .contains("kv certs renew 10.0.0.2");
    }
}
