package kvstore.wal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.IntStream;
import kvstore.CorruptionException;
import kvstore.Limits;
import kvstore.codec.Operations;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a record is accepted only if it passes every check. Whether a rejected record counts as a torn tail or as
 * corruption is covered by {@link LogReaderTornTailTest} and {@link LogReaderDamageTest}; either is accepted here.
 */
class RecordChecksTest {
    private static final String OPERATION = "user:1=Alice, who is longer than the header of a record";
    private static final int RECORD = LogFormat.FILE_HEADER_BYTES;
    private static final int PAYLOAD = RECORD + LogFormat.RECORD_HEADER_BYTES;

    private enum Outcome {
        BELIEVED,
        END,
        NOT_BELIEVED
    }

    @Test
    void intactRecordIsAccepted() throws IOException {
        LogImage image = LogHarness.begin().batch(OPERATION).image();

        assertThat(image.read().operations()).containsExactly("1:" + OPERATION);
    }

    @Test
    void sequenceNumbersAreReadAsEightBytes() throws IOException {
        long first = (1L << 32) + 5;
        LogHarness log = LogHarness.begin().beginAnew(LogHarness.NUMBER, first, first - 1);
        LogImage image = log.batch("a=1").force().batch("b=2").image();

        try (LogReader reader = LogReader.open(image.onDisk(LogHarness.LOG), LogHarness.LOG)) {
            assertThat(LogImage.Reading.of(reader).operations()).containsExactly(first + ":a=1", (first + 1) + ":b=2");
            assertThat(reader.syncedTo()).as("synced_to of the last record").isEqualTo(first);
        }
    }

    /** The second payload crosses the end of the 256 KiB window, so reading it overwrites the buffered header. */
    @Test
    void recordThatCrossesTheEndOfTheWindowIsAccepted() throws IOException {
        LogHarness log = LogHarness.begin().batch("a=" + "x".repeat(100 << 10));
        LogImage image = log.batch("b=" + "y".repeat(200 << 10)).image();

        assertThat(image.read().nextSequence()).isEqualTo(3);
    }

    @ParameterizedTest
    @MethodSource("bytesOfTheHeader")
    void headerWithAnyChangedByteIsRejected(int offset) throws IOException {
        LogImage image = believed();

        assertThat(firstOf(image.flipped(offset, 0))).isEqualTo(Outcome.NOT_BELIEVED);
    }

    @ParameterizedTest
    @MethodSource("bytesOfThePayload")
    void payloadWithAnyChangedByteIsRejected(int offset) throws IOException {
        LogImage image = believed();

        assertThat(firstOf(image.flipped(offset, 0))).isEqualTo(Outcome.NOT_BELIEVED);
    }

    @ParameterizedTest
    @MethodSource("bytesOfThePayload")
    void lengthPastTheEndOfTheFileIsRejected(int end) throws IOException {
        LogImage image = believed();

        assertThat(firstOf(image.cutAt(end))).isEqualTo(Outcome.NOT_BELIEVED);
    }

    /**
     * A reader that does not count the header reads up to 32 bytes past the end of the file. The payload checksum does
     * not detect this if the stale bytes in the read buffer equal the missing ones, as they do for a repetitive value.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, LogFormat.RECORD_HEADER_BYTES})
    void recordTruncatedByAtMostAHeaderLengthIsRejected(int missingBytes) throws IOException {
        LogImage image = LogHarness.begin().batch("key=" + "x".repeat(100)).image();
        assertThat(firstOf(image)).isEqualTo(Outcome.BELIEVED);

        assertThat(firstOf(image.cutAt(image.length() - missingBytes))).isEqualTo(Outcome.NOT_BELIEVED);
    }

    /** Trusting such a length would read bytes outside the record, or overflow the buffer. */
    @ParameterizedTest
    @ValueSource(ints = {100, 1 << 20, Limits.MAX_BATCH_BYTES})
    void hugeLengthIsRejectedDespiteAValidChecksum(int length) throws IOException {
        LogImage image = believed();

        assertThat(firstOf(image.withInt(LogHarness.NUMBER, RECORD, LogFormat.PAYLOAD_LENGTH_OFFSET, length)))
                .isEqualTo(Outcome.NOT_BELIEVED);
    }

    @Test
    void binaryPayloadIsAccepted() throws IOException {
        Operations batch = new Operations();
        TestData.entries().forEach(batch::put);
        LogHarness log = LogHarness.begin();
        log.writer.append(batch);
        log.writer.write();

        assertThat(firstOf(log.image())).isEqualTo(Outcome.BELIEVED);
    }

    /** Returns a record verified to be accepted unmodified; otherwise rejecting a modified copy would prove nothing. */
    private static LogImage believed() throws IOException {
        LogImage image = LogHarness.begin().batch(OPERATION).image();
        assertThat(firstOf(image)).isEqualTo(Outcome.BELIEVED);
        return image;
    }

    static IntStream bytesOfTheHeader() {
        return IntStream.range(RECORD, PAYLOAD);
    }

    static IntStream bytesOfThePayload() throws IOException {
        return IntStream.range(PAYLOAD, LogHarness.begin().batch(OPERATION).length());
    }

    /** Reads the first record. Any exception not caught here means that a check ran too late. */
    private static Outcome firstOf(LogImage image) throws IOException {
        SimulatedDisk disk = image.onDisk(LogHarness.LOG);
        try (LogReader reader = LogReader.open(disk, LogHarness.LOG)) {
            ReadResult result = reader.next();
            if (result instanceof ReadResult.EndOfLog) {
                return Outcome.END;
            }
            return result instanceof ReadResult.TornTail ? Outcome.NOT_BELIEVED : Outcome.BELIEVED;
        } catch (CorruptionException e) {
            return Outcome.NOT_BELIEVED;
        }
    }
}
