package kvstore.wal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import kvstore.fields.Field;
import kvstore.fields.FieldSink;
import kvstore.fields.Validity;
import kvstore.io.ReadFile;
import org.junit.jupiter.api.Test;

class LogFieldsTest {
    @Test
    void corruptMarkIsReportedEvenIfNoOperationIsMissing() throws IOException {
        LogHarness log = LogHarness.begin().batch("a=1");
        int mark = log.length();
        LogImage image = log.mark().batch("b=2").mark().image();

        assertThat(validity(image)).isEqualTo(Validity.intact("2 records, closed cleanly"));
        assertThat(validity(image.flipped(mark + LogFormat.PAYLOAD_CHECKSUM_OFFSET, 0)))
                .isEqualTo(Validity.lost(
                        "2 records, closed cleanly; but a damaged mark at offset 73, where no operation is missing"));
    }

    private static Validity validity(LogImage image) throws IOException {
        try (ReadFile file = image.onDisk(LogHarness.LOG).openRead(LogHarness.LOG)) {
            return LogFields.split(LogHarness.LOG, file, new Nobody());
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
