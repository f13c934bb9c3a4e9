package kvstore.repeat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BudgetTest {
    private final Budget budget = new Budget("fsyncs per write", 0.25, 0.125);
    private final Map<String, String> report = new HashMap<>();

    @Test
    void resultAtTheLimitPassesAndIsReported() {
        budget.check(report::putAll, 0.25);

        assertThat(report).containsEntry("budget", "fsyncs per write: yours 0.25, budget 0.25, tuned store 0.13");
    }

    @Test
    void resultAboveTheLimitFailsAndIsReported() {
        assertThatThrownBy(() -> budget.check(report::putAll, 1))
                .hasMessage("1.00 fsyncs per write exceed the budget of 0.25");
        assertThat(report).containsKey("budget");
    }

    @Test
    void workloadThatDidNothingFails() {
        assertThatThrownBy(() -> budget.check(report::putAll, Double.NaN)).isInstanceOf(AssertionError.class);
    }

    @Test
    void outdatedTunedResultFails() {
        budget.checkTuned(0.13, 0.1);

        assertThatThrownBy(() -> budget.checkTuned(0.1, 0.1)).hasMessageContaining("needs 0.10 fsyncs per write");
    }
}
