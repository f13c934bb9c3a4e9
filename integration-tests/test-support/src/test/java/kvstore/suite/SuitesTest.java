package kvstore.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SuitesTest {
    private final Suites suites = Suites.parse("""
            # A comment.
            gate     server net.KillIT
            interop  server net.redis
            engine   server
            may-skip server net.KillIT#onWindows
            """);

    @Test
    void longestMatchingNameDecidesThePart() {
        assertThat(suites.runs("interop", test("net.redis.GetTest"), false)).isTrue();
        assertThat(suites.runs("engine", test("net.redis.GetTest"), false)).isFalse();
    }

    @Test
    void nameMatchesOnlyWholeSegments() {
        assertThat(suites.partOf(test("net.redistribute.MoveTest"))).isEqualTo("engine");
    }

    @Test
    void gateRunsQuickTestsAndListedLongTests() {
        assertThat(suites.runs("gate", test("net.GetTest#gets"), false)).isTrue();
        assertThat(suites.runs("gate", test("net.KillIT#kills"), true)).isTrue();
        assertThat(suites.runs("gate", test("net.PauseIT#pauses"), true)).isFalse();
    }

    @Test
    void onlyListedTestsMaySkip() {
        assertThat(suites.maySkip(test("net.KillIT#onWindows"))).isTrue();
        assertThat(suites.maySkip(test("net.KillIT#kills"))).isFalse();
    }

    @Test
    void moduleWithoutAPartIsRejected() {
        assertThatThrownBy(() -> suites.partOf(TestId.of(SuitesTest.class)))
                .hasMessageContaining("add the module integration-tests/test-support to .ci/suites");
    }

    @Test
    void misspeltSuiteIsRejected() {
        assertThatThrownBy(() -> suites.runs("engin", test("net.GetTest"), false))
                .hasMessageContaining("'engin'");
        assertThatThrownBy(() -> Suites.parse("engin server")).hasMessageContaining("engin server");
    }

    private static TestId test(String name) {
        return new TestId("server", "kvstore." + name);
    }
}
