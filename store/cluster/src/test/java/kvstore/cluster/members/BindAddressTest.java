package kvstore.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import kvstore.cluster.v1.Member;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BindAddressTest {
    private static final Member SELF = Member.newBuilder()
            .setAddress("10.0.0.1:17401")
            .setLogAddress("10.0.0.1:17700")
            .build();

    @ParameterizedTest
    @CsvSource({
        "0.0.0.0, 0.0.0.0:17401, 0.0.0.0:17700",
        "0.0.0.0:7401, 0.0.0.0:7401, 0.0.0.0:7601",
        "[::], [::]:17401, [::]:17700",
        "[::]:7401, [::]:7401, [::]:7601"
    })
    void withoutAPortItTakesThoseByWhichOthersKnowTheNode(String given, String forClients, String forLog) {
        BindAddress listening = BindAddress.parse(given);

        assertThat(listening.forClients(SELF)).hasToString(forClients);
        assertThat(listening.forLog(SELF)).hasToString(forLog);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0:7401", "[::]:7401", "[0:0:0:0:0:0:0:0]:7401"})
    void wildcardAddressIsNotAdvertised(String wildcard) {
        assertThatThrownBy(() -> BindAddress.requireReachable(wildcard)).hasMessageContaining("--address");
    }

    @Test
    void anOrdinaryAddressIsFine() {
        BindAddress.requireReachable("10.0.0.1:7401");
        BindAddress.requireReachable("[::1]:7401");
    }
}
