package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class FinalFieldsTest {
    /** Every Java refuses to change the field of a record, with the exception that JEP 500 specifies for all classes. */
    private record Immutable(String value) {}

    @Test
    void startFailsWithTheRemedyOnlyIfJavaRefusesTheChange() throws IOException {
        FinalFields.requireMutable();

        assertThatIOException()
                .isThrownBy(() -> FinalFields.requireMutable(new Immutable("")))
                .withMessageContaining("--enable-final-field-mutation=ALL-UNNAMED")
                .withCauseInstanceOf(IllegalAccessException.class);
    }
}
