package kvstore.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.io.RealDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplacementRecordTest {
    @TempDir
    private Path directory;

    @Test
    void nameKeepsItsFirstMeaning() throws IOException {
        assertThat(record().resolve("n2")).isEqualTo("n2");
        record().keep("n2", "n2-aaaaaa");
        record().keep("n2", "n2-bbbbbb");
        record().keep("", "");

        assertThat(record().resolve("n2")).isEqualTo("n2-aaaaaa");
        assertThat(record().resolve("n3")).isEqualTo("n3");
    }

    @Test
    void replacementThatWasCompleteBeforeItWasRecordedReplacesNoNode() throws IOException {
        record().keep("n2", "");

        assertThat(record().resolve("n2")).isEmpty();
    }

    @Test
    void corruptRecordReplacesNoNode() throws IOException {
        record().keep("n2", "n2-aaaaaa");
        Path file = directory.resolve("REPLACES");
        Files.writeString(file, Files.readString(file).replace("n2\n", "n3\n"));

        assertThat(record().resolve("n2")).isEmpty();
    }

    private ReplacementRecord record() {
        return new ReplacementRecord(directory, RealDisk.instance());
    }
}
