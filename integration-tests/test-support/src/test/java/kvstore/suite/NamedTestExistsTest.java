package kvstore.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NamedTestExistsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SuitesTest",
                "Absent,Suites*",
                "kvstore.suite.*Test",
                "**/SuitesTest.java",
                "Named*#absent+accepts*"
            })
    void acceptsSurefirePatterns(String names) throws IOException {
        assertThat(NamedTestExists.exists(names)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"uitesTest", "SuitesTest#absent"})
    void rejectsMistypedNames(String names) throws IOException {
        assertThat(NamedTestExists.exists(names)).isFalse();
    }
}
