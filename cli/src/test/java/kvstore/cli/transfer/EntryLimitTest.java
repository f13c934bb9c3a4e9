package kvstore.cli.transfer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import kvstore.Limits;
import org.junit.jupiter.api.Test;

class EntryLimitTest {
    @Test
    void keyIsLimitedByItsDecodedLength() {
        byte[] longest = "\\x00".repeat(Limits.MAX_KEY_BYTES).getBytes(US_ASCII);
        byte[] longer = Arrays.copyOf(longest, longest.length + 1);

        assertThatCode(() -> EntryLimit.checkTabLine(longest, longest.length)).doesNotThrowAnyException();
        assertThatThrownBy(() -> EntryLimit.checkTabLine(longer, longer.length))
                .hasMessageContaining("a key has at most 64 KiB");
    }

    @Test
    void valueLimitAppliesAfterTheTab() {
        byte[] line = new byte[Limits.MAX_VALUE_BYTES + 3];
        line[1] = '\t';

        assertThatCode(() -> EntryLimit.checkTabLine(line, line.length - 1)).doesNotThrowAnyException();
        assertThatThrownBy(() -> EntryLimit.checkTabLine(line, line.length))
                .hasMessageContaining("a value has at most 64 MiB");
    }

    @Test
    void objectLimitFitsTheLargestEntryInBase64() {
        byte[] line = new byte[2 * Limits.MAX_VALUE_BYTES];
        line[0] = '{';

        assertThatCode(() -> EntryLimit.checkJson(line, (Limits.MAX_VALUE_BYTES + Limits.MAX_KEY_BYTES) / 3 * 4))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> EntryLimit.checkJson(line, line.length))
                .hasMessageContaining("an entry has at most 64 MiB");
    }
}
