package kvstore.repeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SampleTest {
    private final String laboratory = System.getProperty(Setting.LABORATORY.property(), "");
    private final String seed = System.getProperty(Setting.SEED.property(), "");

    @AfterEach
    void setAsBefore() {
        set(Setting.LABORATORY, laboratory);
        set(Setting.SEED, seed);
    }

    @Test
    void aQuickRunTriesOneCaseInSoManyAndTheSeedSaysWhich() {
        set(Setting.LABORATORY, "");
        set(Setting.SEED, "23");

        assertThat(Sample.oneIn(10, 35)).containsExactly(3, 13, 23, 33);
        assertThat(Sample.oneIn(2, List.of("a", "b", "c", "d"))).containsExactly("b", "d");
    }

    @Test
    void theLaboratoryTriesEachCase() {
        set(Setting.LABORATORY, "true");

        assertThat(Sample.oneIn(10, 35)).containsExactly(IntStream.range(0, 35).toArray());
    }

    @Test
    void explicitNumberOverridesBothSamples() {
        set(Setting.LABORATORY, "true");
        assertThat(Setting.STORMS.number(2, 20)).isEqualTo(20);

        set(Setting.STORMS, "5");
        try {
            assertThat(Setting.STORMS.number(2, 20)).isEqualTo(5);
        } finally {
            set(Setting.STORMS, "");
        }
    }

    private static void set(Setting setting, String text) {
        if (text.isEmpty()) {
            System.clearProperty(setting.property());
        } else {
            System.setProperty(setting.property(), text);
        }
    }
}
