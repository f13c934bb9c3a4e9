package kvstore.repeat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TestDataTest {
    @Test
    void repeatedCallsReturnEqualData() {
        assertThat(TestData.values()).containsExactlyElementsOf(TestData.values());
    }

    @Test
    void entriesContainEveryKeyAndEveryValue() {
        assertThat(TestData.entries().keySet()).containsAll(TestData.keys()).noneMatch(key -> key.length == 0);
        assertThat(TestData.entries().values()).containsAll(TestData.values()).contains(new byte[0]);
    }

    @Test
    void textEntriesOmitOnlyTheForbiddenCharacters() {
        Map<String, String> entries = TestData.textEntries("=\n", "\n");

        assertThat(entries.keySet()).contains("user:1").noneMatch(key -> key.contains("=") || key.contains("\n"));
        assertThat(entries.values()).contains("a=b", " a", "").noneMatch(value -> value.contains("\n"));
    }

    @Test
    void collisionsDifferButDefeatHashingAndDecoding() {
        assertThat(TestData.collisions())
                .allMatch(pair -> Arrays.compareUnsigned(pair.first(), pair.second()) < 0)
                .anyMatch(pair -> Arrays.hashCode(pair.first()) == Arrays.hashCode(pair.second()))
                .anyMatch(pair -> ByteBuffer.wrap(pair.first()).hashCode()
                        == ByteBuffer.wrap(pair.second()).hashCode())
                .anyMatch(pair -> new String(pair.first(), UTF_8).equals(new String(pair.second(), UTF_8)));
    }

    @Test
    void longRunIsInKeyOrder() {
        assertThat(TestData.longRun()).hasSize(TestData.LONG_RUN).isSortedAccordingTo(Arrays::compareUnsigned);
    }
}
