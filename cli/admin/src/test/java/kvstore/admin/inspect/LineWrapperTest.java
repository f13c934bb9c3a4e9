package kvstore.admin.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LineWrapperTest {
    @Test
    void linesAreBrokenAtBlanks() {
        assertThat(LineWrapper.of("a few words in lines", 8)).containsExactly("a few", "words in", "lines");
    }

    @Test
    void aWordThatIsTooLongIsBrokenWhereTheLineIsFull() {
        assertThat(LineWrapper.of("abcdefgh ij", 4)).containsExactly("abcd", "efgh", "ij");
    }

    @Test
    void wideCharactersTakeTwoColumns() {
        assertThat(LineWrapper.of("日本語🔑", 4)).containsExactly("日本", "語🔑");
    }

    @Test
    void emptyTextIsOneLine() {
        assertThat(LineWrapper.of("", 4)).containsExactly("");
    }
}
