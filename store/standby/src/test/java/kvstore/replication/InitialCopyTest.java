package kvstore.replication;

import static kvstore.replication.Machine.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import kvstore.Cursor;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.Test;

/** Tests where an interrupted initial copy resumes. */
class InitialCopyTest {
    @Test
    void emptyCopyNeedsEverything() throws IOException {
        try (KeyValueStore copy = new Machine().open()) {
            assertThat(InitialCopy.rest(copy)).isEqualTo(KeyRange.all());
        }
    }

    @Test
    void copyResumesRightAfterItsLastKey() throws IOException {
        try (KeyValueStore copy = new Machine().open()) {
            copy.put(bytes("a"), bytes("1"));
            copy.put(bytes("b"), bytes("2"));

            KeyRange rest = InitialCopy.rest(copy);

            assertThat(rest.contains(bytes("a"))).isFalse();
            assertThat(rest.contains(bytes("b"))).isFalse();
            assertThat(rest.contains(new byte[] {'b', 0})).isTrue(); // the smallest key after "b"
        }
    }

    @Test
    void noCursorIsLeftOpen() throws IOException {
        try (KeyValueStore copy = new Machine().open()) {
            InitialCopy.rest(copy);
            copy.put(bytes("a"), bytes("1"));
            InitialCopy.rest(copy);

            assertThat(copy.stats().value("open_views"))
                    .as("cursors that are still open; each keeps old versions in memory")
                    .hasValue(0);
        }
    }

    @Test
    void lastKeyIsFoundWithoutReadingTheOthers() throws IOException {
        try (KeyValueStore copy = new ReadFromItsEnd(new Machine().open())) {
            copy.put(bytes("a"), bytes("1"));

            assertThat(InitialCopy.rest(copy).contains(bytes("a"))).isFalse();
        }
    }

    @Test
    void copyResumesRightAfterABinaryKey() throws IOException {
        try (KeyValueStore copy = new Machine().open()) {
            for (byte[] key : TestData.entries().keySet()) {
                copy.put(key, new byte[0]);

                assertThat(InitialCopy.rest(copy).from()).isEqualTo(Arrays.copyOf(key, key.length + 1));
            }
        }
    }

    private static final class ReadFromItsEnd extends ForwardingStore {
        ReadFromItsEnd(KeyValueStore store) {
            super(store);
        }

        @Override
        public Cursor scan(KeyRange range) {
            throw new AssertionError("this scan begins with the first key, and may read gigabytes until it comes to the"
                    + " last one; scanReverse begins there");
        }
    }
}
