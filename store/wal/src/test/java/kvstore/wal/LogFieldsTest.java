package kvstore.wal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import kvstore.fields.Field;
import kvstore.fields.FieldSink;
import kvstore.fields.Verdict;
import kvstore.io.ReadFile;
import org.junit.jupiter.api.Test;

class LogFieldsTest {
    @Test
    void corruptMarkIsReportedEvenIfNoOperationIsMissing() throws IOException {
        LogHarness log = LogHarness.begin().batch("a=1");
        int mark = log.length();
        LogImage image = log.mark().batch("b=2").mark().image();

        assertThat(verdict(image)).isEqualTo(Verdict.sound("2 records, closed cleanly"));
        assertThat(verdict(image.flipped(mark + LogFormat.PAYLOAD_CHECKSUM_OFFSET, 0)))
                .isEqualTo(Verdict.lost(
                        "2 records, closed cleanly; but a damaged mark at offset 73, where no operation is missing"));
    }

    private static Verdict verdict(LogImage image) throws IOException {
        try (ReadFile file = image.onDisk(LogHarness.LOG).openRead(LogHarness.LOG)) {
            return LogFields.cut(LogHarness.LOG, file, new Nobody());
        }
    }

    private static final class Nobody implements FieldSink {
        @Override
        public void part(String title, long offset) {}

        @Override
        public void field(Field field) {}

        @Override
        public void inside(String line) {}
    }
}
