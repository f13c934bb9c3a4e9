package kvstore.simple.log;

import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import kvstore.simple.Bytes;
import org.junit.jupiter.api.Test;

class SimpleAppendTest {
    @Test
    void recordIsAHeaderAndItsPayload() throws IOException {
        TestLog test = new TestLog();
        int offset = test.append(put("a", "1"), tombstone("b"));

        byte[] payload = Payload.encode(List.of(put("a", "1"), tombstone("b")));
        assertThat(test.headerAt(offset)).isEqualTo(new RecordHeader(Bytes.checksum(payload), payload.length, 2, 1, 0));
        assertThat(test.contents()).endsWith(payload).hasSize(offset + RecordHeader.BYTES + payload.length);
    }

    @Test
    void eachOperationTakesOneSequenceNumber() throws IOException {
        TestLog test = new TestLog();
        test.append(put("a", "1"), put("b", "2"), tombstone("a"));

        assertThat(test.headerAt(test.append(put("c", "3"))).sequence()).isEqualTo(4);
    }

    @Test
    void syncedToCoversExactlyTheFsyncedOperations() throws IOException {
        TestLog test = new TestLog();
        test.append(put("a", "1"), put("b", "2"));
        assertThat(test.isDurable()).as("fsynced by append").isFalse();
        test.log.sync();
        assertThat(test.isDurable()).as("fsynced by sync").isTrue();
        test.append(put("c", "3"));

        assertThat(test.headerAt(test.append(put("d", "4"))).syncedTo()).isEqualTo(2);
    }

    @Test
    void markIsDurableAndCoversAllEarlierRecords() throws IOException {
        TestLog test = new TestLog();
        test.append(put("a", "1"));
        int offset = test.contents().length;
        test.log.mark();

        assertThat(test.headerAt(offset)).isEqualTo(new RecordHeader(0, 0, 0, 2, 1));
        assertThat(test.isDurable()).as("the mark is fsynced").isTrue();
    }
}
