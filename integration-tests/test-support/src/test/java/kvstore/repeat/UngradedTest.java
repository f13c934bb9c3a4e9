package kvstore.repeat;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UngradedTest {
    @AfterEach
    void stopGrading() {
        System.clearProperty(Ungraded.GRADING);
    }

    @Test
    void assertionsApplyToTheProduct() {
        assertThatThrownBy(() -> Ungraded.check(() -> fail("other text"))).hasMessage("other text");
    }

    @Test
    void assertionsDoNotApplyToAStudent() {
        System.setProperty(Ungraded.GRADING, "true");

        assertThatCode(() -> Ungraded.check(() -> fail("other text"))).doesNotThrowAnyException();
    }
}
