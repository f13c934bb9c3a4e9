package kvstore.fork;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TestTimeoutTest {
    private long cpuMillis = 500;
    private boolean overloaded;
    private final TestTimeout timeout = new TestTimeout(60, () -> cpuMillis, () -> overloaded);

    @Test
    void expiresAtTheLimitOnAnIdleMachine() {
        assertThat(timeout.hasExpired(60)).isFalse();
        assertThat(timeout.hasExpired(61)).isTrue();
    }

    @Test
    void overloadExtendsTheTimeoutByItsLimit() {
        overloaded = true;
        assertThat(timeout.hasExpired(61)).isFalse();

        overloaded = false;
        assertThat(timeout.hasExpired(121)).isFalse();
        assertThat(timeout.hasExpired(122)).isTrue();
    }

    @Test
    void overloadCausedByTheTestDoesNotExtendTheTimeout() {
        overloaded = true;
        cpuMillis += 60;

        assertThat(timeout.hasExpired(61)).isTrue();
    }
}
