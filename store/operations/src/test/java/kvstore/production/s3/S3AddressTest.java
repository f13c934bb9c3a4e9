package kvstore.production.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parsing of S3 addresses and environment variables. Nothing is sent. */
class S3AddressTest {
    @ParameterizedTest
    @CsvSource({"s3://b, ''", "s3://b/, ''", "s3://b/shop, shop/", "s3://b/a/shop/, a/shop/"})
    void aPrefixIsADirectory(String text, String prefix) {
        assertThat(S3Address.parse(text)).isEqualTo(new S3Address("b", prefix));
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3://", "s3:///shop", "s3://b//shop", "s3://b/../other", "s3://key:secret@b/shop"})
    void anotherFormIsRefused(String text) {
        assertThatThrownBy(() -> S3Address.parse(text)).hasMessageContaining("write it as s3://bucket/prefix");
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', shop, https://shop.s3.us-east-1.amazonaws.com",
        "'', eu-west-1, my.shop, https://s3.eu-west-1.amazonaws.com/my.shop",
        "'', cn-north-1, shop, https://shop.s3.cn-north-1.amazonaws.com.cn",
        "'', eusc-de-east-1, shop, https://shop.s3.eusc-de-east-1.amazonaws.eu",
        "'', us-iso-east-1, shop, https://shop.s3.us-iso-east-1.c2s.ic.gov",
        "'', eu-future-9, shop, https://shop.s3.eu-future-9.amazonaws.com",
        "'', auto, shop, https://shop.s3.auto.amazonaws.com",
        "http://127.0.0.1:9000/, '', shop, http://127.0.0.1:9000/shop"
    })
    void theVariablesSayWhereABucketIs(String endpoint, String region, String bucket, String uri) {
        assertThat(account(endpoint, region).uriOf(bucket)).hasToString(uri);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AWS_ENDPOINT_URL=http://127.0.0.1:1 AWS_ENDPOINT_URL_S3=http://127.0.0.1:2 | http://127.0.0.1:2/shop
            AWS_ENDPOINT_URL=http://127.0.0.1:1 AWS_ENDPOINT_URL_S3=                   | http://127.0.0.1:1/shop
            AWS_DEFAULT_REGION=eu-west-1                                              | https://shop.s3.eu-west-1.amazonaws.com
            AWS_DEFAULT_REGION=eu-west-1 AWS_REGION=eu-north-1                        | https://shop.s3.eu-north-1.amazonaws.com
            KV_S3_ADDRESSING_STYLE=path                                               | https://s3.us-east-1.amazonaws.com/shop
            KV_S3_ADDRESSING_STYLE=virtual AWS_ENDPOINT_URL=https://s3.example:9000/  | https://shop.s3.example:9000
            """)
    void specificVariablesOverrideGeneralOnesAndDefaults(String settings, String uri) {
        assertThat(accountWith(settings).uriOf("shop")).hasToString(uri);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AWS_ENDPOINT_URL_S3=127.0.0.1                                    | shop    | AWS_ENDPOINT_URL_S3 must have the form
            KV_S3_ADDRESSING_STYLE=dns                                       | shop    | must be auto, path or virtual
            KV_S3_ADDRESSING_STYLE=virtual AWS_ENDPOINT_URL=http://127.0.0.1 | shop    | needs an endpoint with a host name
            KV_S3_ADDRESSING_STYLE=virtual                                   | my_shop | a bucket name of lower-case letters
            """)
    void unusableSettingsAreRejected(String settings, String bucket, String message) {
        assertThatThrownBy(() -> accountWith(settings).uriOf(bucket)).hasMessageContaining(message);
    }

    @Test
    void withoutAKeyInTheVariablesNoOtherIsLookedFor() {
        assertThatThrownBy(() -> new S3Account(Map.of())).hasMessageContaining("set AWS_ACCESS_KEY_ID");
    }

    @Test
    void aWrongEndpointIsRefusedAndNotRepeated() {
        assertThatThrownBy(() -> account("http://me:password@127.0.0.1", ""))
                .hasMessageContaining("AWS_ENDPOINT_URL must have the form")
                .hasMessageNotContaining("password");
    }

    private static S3Account accountWith(String settings) {
        Map<String, String> variables =
                new HashMap<>(Map.of("AWS_ACCESS_KEY_ID", "key", "AWS_SECRET_ACCESS_KEY", "secret"));
        for (String setting : settings.split(" ", -1)) {
            String[] nameAndValue = setting.split("=", 2);
            variables.put(nameAndValue[0], nameAndValue[1]);
        }
        return new S3Account(variables);
    }

    private static S3Account account(String endpoint, String region) {
        return new S3Account(Map.of(
                "AWS_ACCESS_KEY_ID",
                "key",
                "AWS_SECRET_ACCESS_KEY",
                "secret",
                "AWS_ENDPOINT_URL",
                endpoint,
                "AWS_REGION",
                region));
    }
}
