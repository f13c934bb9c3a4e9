package kvstore.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import org.junit.jupiter.api.Test;

/** Tests that an import leaves a prefix of its file, although it reads ahead of its writes. */
class ImportOrderTest {
    private final List<Integer> batches = new ArrayList<>();
    private int readsOfIdlePipe;

    @Test
    void noBatchFollowsOneThatHasFailed() {
        assertThatThrownBy(() -> importLines(lines(5_500), 3))
                .isInstanceOf(IOException.class)
                .hasMessage(
                        "the import failed near line 3000: the disk is full; the 2000 entries before it are imported");

        assertThat(batches).containsExactly(1000, 1000, 1000);
    }

    @Test
    void anInvalidLineIsReportedAfterAllEarlierEntriesAreWritten() {
        assertThatThrownBy(() -> importLines(lines(2_001) + "no tab\n", 0))
                .hasMessageStartingWith("line 2002: ")
                .hasMessageEndingWith("the 2001 entries before it are imported");

        assertThat(batches).containsExactly(1000, 1000, 1);
    }

    @Test
    void aFailedWriteIsReportedInsteadOfALaterInvalidLine() {
        assertThatThrownBy(() -> importLines(lines(1_001) + "no tab\n", 1))
                .hasMessage("the import failed near line 1000: the disk is full; nothing was imported");
    }

    @Test
    void aFailedWriteIsReportedBeforeAPipeIsReadAgain() {
        InputStream pipe = new SequenceInputStream(bytes(lines(1_000)), new InputStream() {
            @Override
            public int read() {
                throw new AssertionError("a pipe could block here");
            }

            @Override
            public int read(byte[] buffer, int offset, int length) {
                readsOfIdlePipe++;
                return -1;
            }
        });

        assertThatThrownBy(() -> importFrom(pipe, 1, false)).hasMessageContaining("the disk is full");

        assertThat(readsOfIdlePipe).isZero();
    }

    private static InputStream bytes(String text) {
        return new ByteArrayInputStream(text.getBytes(UTF_8));
    }

    private static String lines(int count) {
        return IntStream.range(0, count).mapToObj(i -> i + "\tvalue\n").collect(Collectors.joining());
    }

    private void importLines(String text, int failingBatch) throws IOException {
        importFrom(bytes(text), failingBatch, true);
    }

    private void importFrom(InputStream in, int failingBatch, boolean readsAhead) throws IOException {
        try (KeyValueStore store =
                new ForwardingStore(StorageEngine.named("map").open(Path.of("/data"), StoreOptions.inMemory())) {
                    @Override
                    public void write(WriteBatch batch) throws IOException {
                        batches.add(batch.size());
                        if (batches.size() == failingBatch) {
                            throw new IOException("the disk is full");
                        }
                    }
                }) {
            new Importer(store, (_, _) -> {}, readsAhead).run(EntryLines.ofScan(new TextFile(in, UTF_8)));
        }
    }
}
