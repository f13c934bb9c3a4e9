package kvstore.replication;

import static kvstore.replication.Machine.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import kvstore.WriteBatch;
import kvstore.internal.WriteBatchInternal;
import kvstore.repeat.TestData;
import kvstore.replication.v1.Batch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the write batches in a primary's response. */
class ReceivedBatchesTest {
    private static final WriteBatch TWO =
            new WriteBatch().put(bytes("a"), bytes("1")).delete(bytes("b"));
    private static final WriteBatch ONE = new WriteBatch().put(bytes("a"), bytes("2"));

    @Test
    void batchesAreAvailableSeparatelyAndMerged() throws IOException {
        ReceivedBatches received = ReceivedBatches.of(List.of(message(8, TWO), message(10, ONE)), 8);

        assertThat(received.each()).extracting(WriteBatch::size).containsExactly(2, 1);
        assertThat(received.all().size()).isEqualTo(3);
    }

    @Test
    void missingOperationsAreNoticed() {
        assertThatThrownBy(() -> ReceivedBatches.of(List.of(message(9, TWO)), 8))
                .isInstanceOf(IOException.class)
                .satisfies(e -> assertThat(e).hasMessageContaining("operation 9 instead of 8"));
        assertThatThrownBy(() -> ReceivedBatches.of(List.of(message(8, TWO), message(11, ONE)), 8))
                .isInstanceOf(IOException.class)
                .satisfies(e -> assertThat(e).hasMessageContaining("operation 11 instead of 10"));
    }

    @Test
    void duplicateOperationsAreDetected() {
        assertThatThrownBy(() -> ReceivedBatches.of(List.of(message(7, TWO)), 8))
                .isInstanceOf(IOException.class)
                .satisfies(e -> assertThat(e).hasMessageContaining("operation 7 instead of 8"));
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#largeOffsets")
    void binaryBatchesWithLargeOperationNumbersAreKept(long first) throws IOException {
        WriteBatch batch = new WriteBatch();
        TestData.entries().forEach(batch::put);
        Batch sent = message(first, batch);

        ReceivedBatches received = ReceivedBatches.of(List.of(sent, message(first + batch.size(), ONE)), first);

        assertThat(message(first, received.each().get(0))).isEqualTo(sent);
    }

    private static Batch message(long first, WriteBatch batch) {
        return Batch.newBuilder()
                .setFirst(first)
                .setCount(batch.size())
                .setOperations(ByteString.copyFrom(
                        WriteBatchInternal.operations(batch).array(),
                        0,
                        WriteBatchInternal.operations(batch).byteSize()))
                .build();
    }
}
