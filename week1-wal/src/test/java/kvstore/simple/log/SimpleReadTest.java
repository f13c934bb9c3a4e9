package kvstore.simple.log;

import static kvstore.simple.check.Fixtures.flipped;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.withTombstones;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.repeat.TestData;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import org.junit.jupiter.api.Test;

@SuppressWarnings("ByteBufferBackingArray") // the buffers of Bytes wrap whole arrays
class SimpleReadTest {
    @Test
    void batchesAndMarksAreReadInOrder() throws IOException {
        TestLog test = new TestLog();
        List<KeyValue> batch = withTombstones(TestData.entries());
        test.log.append(batch);
        test.append(put("a", ""));
        test.log.mark();

        LogReplay reader = TestLog.reader(test.contents());
        assertThat(reader.nextBatch()).isEqualTo(batch);
        assertThat(reader.nextBatch()).containsExactly(put("a", ""));
        assertThat(reader.nextBatch()).as("a mark").isEmpty();
        assertThat(reader.nextBatch()).as("the end").isNull();
    }

    @Test
    void truncatedOrFlippedRecordIsNotReturned() throws IOException {
        TestLog test = new TestLog();
        int start = test.append(put("key", "value"));
        byte[] log = test.contents();

        for (int at = start; at < log.length; at++) {
            assertThat(TestLog.reader(Arrays.copyOf(log, at)).nextBatch())
                    .as("truncated at %d", at)
                    .isNull();
            assertThat(TestLog.reader(flipped(log, at)).nextBatch())
                    .as("flipped at %d", at)
                    .isNull();
        }
    }

    @Test
    void impossibleLengthIsRejectedBeforeAllocation() throws IOException {
        for (int length : new int[] {-1, Integer.MAX_VALUE}) {
            assertThat(readerOf(new RecordHeader(0, length, 1, 1, 0)).nextBatch())
                    .isNull();
        }
    }

    @Test
    void gapInTheSequenceIsCorruption() throws IOException {
        LogReplay reader = readerOf(new RecordHeader(0, 0, 0, 5, 0));

        assertThatThrownBy(reader::nextBatch).isInstanceOf(CorruptionException.class);
    }

    private static LogReplay readerOf(RecordHeader header) throws IOException {
        ByteBuffer log = Bytes.allocate(FileHeader.BYTES + RecordHeader.BYTES);
        return TestLog.reader(log.put(new FileHeader(1, 1).encode())
                .put(header.encode(1, FileHeader.BYTES))
                .array());
    }
}
