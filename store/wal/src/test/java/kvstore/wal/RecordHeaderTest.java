package kvstore.wal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;
import kvstore.repeat.PinnedFields;
import org.junit.jupiter.api.Test;

/** Pins the record header byte for byte. No reader is used, because writer and reader could share a bug. */
class RecordHeaderTest {
    private static final PinnedFields FIRST_RECORD = new PinnedFields("""
            58a9efb4          header checksum
            57086cf2          payload checksum
            05000000          payload length
            01000000          count
            2c01000000000000  sequence
            2b01000000000000  synced_to
            0101610131        payload
            """);

    private static final PinnedFields THREE_RECORDS = new PinnedFields("""
            58a9efb4          record 1: header checksum
            57086cf2          record 1: payload checksum
            05000000          record 1: payload length
            01000000          record 1: count
            2c01000000000000  record 1: sequence
            2b01000000000000  record 1: synced_to
            0101610131        record 1: payload
            ff64bdce          record 2: header checksum
            b74d076a          record 2: payload checksum
            08000000          record 2: payload length
            02000000          record 2: count
            2d01000000000000  record 2: sequence
            2c01000000000000  record 2: synced_to
            0101620132020163  record 2: payload
            299f708a          record 3: header checksum
            2f2a02fc          record 3: payload checksum
            05000000          record 3: payload length
            01000000          record 3: count
            2f01000000000000  record 3: sequence
            2c01000000000000  record 3: synced_to
            0101640134        record 3: payload
            """);

    private static LogHarness begin() throws IOException {
        return LogHarness.begin().beginAnew(7, 300, 299);
    }

    @Test
    void fieldsAreAtDocumentedOffsets() throws IOException {
        LogHarness log = begin().batch("a=1").force();

        log.writer.append(LogHarness.operations("b=2", "-c"));
        log.writer.append(LogHarness.operations("d=4")); // follows the previous record in the buffer
        log.writer.write();

        THREE_RECORDS.assertMatches(recordsOf(log));
    }

    @Test
    void aSequenceNumberMayNeedMoreThanFourBytes() throws IOException {
        long first = 0x1_0000_012CL;

        LogHarness log = LogHarness.begin().beginAnew(7, first, first - 1).batch("a=1");

        assertThat(HexFormat.of().formatHex(recordsOf(log), 16, 24))
                .as("sequence 0x1_0000_012C, at byte 16")
                .isEqualTo("2c01000001000000");
        assertThat(HexFormat.of().formatHex(recordsOf(log), 24, 32))
                .as("synced_to 0x1_0000_012B, at byte 24")
                .isEqualTo("2b01000001000000");
    }

    @Test
    void headerReservesItsOwnSpace() throws IOException {
        LogHarness log = begin();

        log.writer.append(LogHarness.operations("a=1"));

        assertThat(log.writer.size())
                .as("size of the log: putHeader must advance buffered")
                .isEqualTo(LogFormat.FILE_HEADER_BYTES + LogFormat.RECORD_HEADER_BYTES + 5);
    }

    @Test
    void payloadChecksumCoversOnlyThePayload() throws IOException {
        LogHarness log = begin();
        Operations operations = LogHarness.operations("a=1");
        byte[] amongOthers = new byte[100];
        Arrays.fill(amongOthers, (byte) 9);
        System.arraycopy(operations.array(), 0, amongOthers, 20, operations.byteSize());

        OperationCursor cursor = new OperationCursor().reset(amongOthers, 20, operations.byteSize());
        log.writer.append(new ReadResult.Batch(cursor).at(0, 300, 1, false));
        log.writer.write();

        FIRST_RECORD.assertMatches(recordsOf(log));
    }

    private static byte[] recordsOf(LogHarness log) throws IOException {
        byte[] bytes = log.image().bytes();
        return Arrays.copyOfRange(bytes, LogFormat.FILE_HEADER_BYTES, bytes.length);
    }
}
