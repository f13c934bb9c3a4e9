package kvstore.production.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The parsing of {@code HTTPS_PROXY} and {@code NO_PROXY}. No name is resolved and nothing is sent. */
class HttpsProxyTest {
    private static final String STORE = "https://s3.store.example";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://s3.store.example      | ''                           | true
            https://s3.store.example      | *                            | false
            https://s3.store.example      | other.example, STORE.example | false
            https://s3.store.example      | .store.example               | false
            https://s3.store.example      | *.store.example              | false
            https://s3.store.example      | tore.example                 | true
            https://s3.store.example      | store.example:443            | false
            https://s3.store.example:9000 | store.example:443            | true
            https://192.0.2.9:9000        | 192.0.2.9                    | false
            https://192.0.2.9             | 2.9                          | true
            https://192.0.2.9             | 192.0.2.0/28                 | false
            https://192.0.2.19            | 192.0.2.0/28                 | true
            https://[2001:db8::9]:9000    | [2001:db8:0::9]:9000         | false
            https://[2001:db8::9]         | 2001:db8::/32                | false
            https://[2001:db8::9]         | 0.0.0.0/0                    | true
            https://127.0.0.1:9000        | ''                           | false
            https://localhost             | ''                           | false
            http://s3.store.example       | ''                           | false
            """)
    void onlyRemoteTlsEndpointsOutsideNoProxyAreProxied(String endpoint, String noProxy, boolean isProxied) {
        Map<String, String> variables = Map.of("HTTPS_PROXY", "127.0.0.1:3128", "NO_PROXY", noProxy);

        assertThat(proxyFor(endpoint, variables).isPresent()).isEqualTo(isProxied);
    }

    @Test
    void lowerCaseVariablesTakePrecedence() {
        Map<String, String> variables = Map.of(
                "https_proxy", "127.0.0.1:1", "HTTPS_PROXY", "127.0.0.1:2", "no_proxy", "a.example", "NO_PROXY", "*");

        assertThat(proxyFor(STORE, variables).orElseThrow()).hasToString("127.0.0.1:1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "socks5://me:secret@127.0.0.1:1080",
                "http://me:secret@127.0.0.1:99999",
                "http://me:secret%@127.0.0.1"
            })
    void malformedProxyIsRejectedWithoutRevealingItsPassword(String url) {
        assertThatThrownBy(() -> proxyFor(STORE, Map.of("HTTPS_PROXY", url)))
                .hasMessageContaining("HTTPS_PROXY must have the form")
                .hasMessageNotContaining("secret");
    }

    private static Optional<HttpsProxy> proxyFor(String endpoint, Map<String, String> variables) {
        return HttpsProxy.forEndpoint(URI.create(endpoint), variables);
    }
}
