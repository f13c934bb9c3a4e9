package kvstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Rejects a mistyped name in {@code -Dit.test}. Failsafe cannot, because a name matches only one of its executions. */
class NamedTestRan {
    @Test
    void someIntegrationTestHasTheName() {
        assertThat(Path.of("target/failsafe-reports/failsafe-summary.xml"))
                .content()
                .withFailMessage("no test of this module matches -Dit.test=%s", System.getProperty("it.test"))
                .doesNotContain("<completed>0</completed>");
    }
}
