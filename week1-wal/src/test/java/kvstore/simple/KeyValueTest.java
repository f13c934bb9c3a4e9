package kvstore.simple;

import static kvstore.simple.check.Fixtures.put;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KeyValueTest {
    @Test
    void longValuesAreAbbreviatedButDistinguishable() {
        String prefix = "x".repeat(1000);

        assertThat(put("key", prefix + "a").toString())
                .startsWith("key=xxx")
                .hasSizeLessThan(80)
                .isNotEqualTo(put("key", prefix + "b").toString());
    }
}
