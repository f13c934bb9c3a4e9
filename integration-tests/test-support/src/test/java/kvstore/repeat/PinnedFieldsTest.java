package kvstore.repeat;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PinnedFieldsTest {
    private static final PinnedFields LAYOUT = new PinnedFields("""
            aa    header checksum
            bb    payload checksum
            0100  length
            """);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            00000200   | length, at byte 2
            00000100   | payload checksum, at byte 1
            00bb0100   | header checksum, at byte 0
            aabb01     | length, at byte 2
            aabb010000 | number of bytes
            """)
    void mismatchNamesTheCauseRatherThanAChecksumOverIt(String actual, String field) {
        assertThatThrownBy(() -> LAYOUT.assertMatches(HexFormat.of().parseHex(actual)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("[" + field + "]");
    }
}
