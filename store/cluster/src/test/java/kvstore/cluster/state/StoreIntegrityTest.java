package kvstore.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;
import kvstore.CorruptionException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.UnsupportedFormatException;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;
import kvstore.io.ReadFile;
import kvstore.io.RealDisk;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Found;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StoreIntegrityTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("b");

    @TempDir
    private Path directory;

    private GroupStore store;
    private @Nullable IOException openFailure;

    @BeforeEach
    void writeOneTable() throws IOException {
        try (GroupStore written = GroupStore.open(directory, StoreOptions.defaults())) {
            written.apply(1, 1, BitFlips.put("a"));
            written.apply(1, 2, BitFlips.put("b"));
        }
        Disk disk = new ForwardingDisk(RealDisk.instance()) {
            @Override
            public ReadFile openRead(Path file) throws IOException {
                if (openFailure != null) {
                    throw openFailure;
                }
                return super.openRead(file);
            }
        };
        store = GroupStore.open(
                directory, StoreOptions.defaults().withoutCompaction().withDisk(disk));
    }

    @AfterEach
    void close() throws IOException {
        openFailure = null;
        store.close();
    }

    @Test
    void readOfACorruptBlockMarksTheStore() throws IOException {
        Path table = BitFlips.flipValueOf("b", directory);

        assertThatThrownBy(() -> store.get(KEY)).isInstanceOf(CorruptionException.class);
        assertThat(StoreIntegrity.of(store).damage().map(CorruptionException::file))
                .contains(table);
    }

    @Test
    void scanOfACorruptBlockMayBeRetriedIfAPeerIsIntact() throws IOException {
        BitFlips.flipValueOf("b", directory);
        StoreIntegrity.of(store).retryReadsWhile(() -> true);

        try (Snapshot snapshot = store.everything();
                Cursor cursor = snapshot.scanReverse(KeyRange.all())) {
            assertThatThrownBy(cursor::next)
                    .isInstanceOfSatisfying(
                            RefusedException.class, e -> assertThat(e.reason()).isEqualTo(Reason.UNAVAILABLE));
        }
    }

    @Test
    void verificationReadsTheFileAlthoughTheBlockIsCached() throws IOException {
        Found cached = store.get(KEY);
        BitFlips.flipValueOf("b", directory);

        assertThat(store.get(KEY)).isEqualTo(cached);
        assertThatThrownBy(StoreIntegrity.of(store)::verifyTables).isInstanceOf(CorruptionException.class);
    }

    @Test
    void verificationDoesNotFillTheCache() throws IOException {
        StoreIntegrity.of(store).verifyTables();
        BitFlips.flipValueOf("b", directory);

        assertThatThrownBy(() -> store.get(KEY)).isInstanceOf(CorruptionException.class);
    }

    @Test
    void verificationCoversTheFilterIndexPropertiesAndFooter() throws IOException {
        Path table = BitFlips.tablesIn(directory).get(0);
        for (long offset = Files.size(table) - 500; offset < Files.size(table); offset++) {
            BitFlips.flip(table, offset);
            assertThatThrownBy(StoreIntegrity.of(store)::verifyTables, "offset %d", offset)
                    .isInstanceOf(CorruptionException.class);
            BitFlips.flip(table, offset);
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a mapped file cannot be deleted")
    void checkpointOfADeletedTableMarksTheStore(@TempDir Path target) throws IOException {
        Path table = BitFlips.tablesIn(directory).get(0);
        Files.delete(table);

        assertThatThrownBy(() -> store.copyTo(target.resolve("copy"))).isInstanceOf(CorruptionException.class);
        assertThat(StoreIntegrity.of(store).damage().map(CorruptionException::file))
                .contains(table);
    }

    @Test
    void repeatedReadErrorIsCorruption() {
        openFailure = new IOException("Input/output error");

        assertThatThrownBy(store.integrity()::verifyTables).isInstanceOf(CorruptionException.class);
    }

    @Test
    void tableIsReadableAgainOnlyAfterItsReadErrorHasEnded() throws IOException {
        openFailure = new IOException("Input/output error");
        assertThatThrownBy(store.integrity()::verifyTables).isInstanceOf(CorruptionException.class);
        assertThat(store.integrity().isReadableAgain()).isFalse();

        openFailure = null;

        assertThat(store.integrity().isReadableAgain()).isTrue();
    }

    @Test
    void unreadableTableThatThenDisappearsNeedsARepair() throws IOException {
        openFailure = new IOException("Input/output error");
        assertThatThrownBy(store.integrity()::verifyTables).isInstanceOf(CorruptionException.class);

        openFailure = new NoSuchFileException("table");

        assertThat(store.integrity().isReadableAgain()).isFalse();
    }

    @Test
    void wrongChecksumNeedsARepairEvenIfItDisappears() throws IOException {
        Path table = BitFlips.tablesIn(directory).get(0);
        BitFlips.flip(table, 0);
        assertThatThrownBy(store.integrity()::verifyTables).isInstanceOf(CorruptionException.class);

        BitFlips.flip(table, 0);

        assertThat(store.integrity().isReadableAgain()).isFalse();
    }

    @Test
    void verificationAttributesAPlainReadErrorToABadSector() {
        IOException failure = store.integrity().record(new IOException("Input/output error"));
        openFailure = new IOException("Input/output error");

        assertThat(store.integrity().explains(failure)).isTrue();
        assertThat(store.integrity().damage()).isPresent();
    }

    @Test
    void failedReadOfAnEntryMarksTheStoreEvenIfAllTablesPass() throws IOException {
        IOException failure = store.integrity().recordRead(new IOException("Input/output error"));

        assertThat(store.integrity().explains(failure)).isTrue();
        assertThat(store.integrity().isReadableAgain()).isTrue();
    }

    @Test
    void readErrorMayBeRetriedIfAPeerIsIntact() {
        store.integrity().retryReadsWhile(() -> true);

        assertThat(store.integrity().recordRead(new IOException("Input/output error")))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.reason()).isEqualTo(Reason.UNAVAILABLE));
    }

    @Test
    void failedWriteDoesNotMarkTheStore() {
        IOException failure = store.integrity().record(new IOException("No space left on device"));

        assertThat(store.integrity().explains(failure)).isFalse();
        assertThat(store.integrity().damage()).isEmpty();
    }

    @Test
    void eachNewReadErrorNeedsAnotherVerification() throws IOException {
        var unused = store.integrity().record(new IOException("Input/output error"));
        store.integrity().verifyTables();
        assertThat(store.integrity().hasUnexplainedFailure()).isFalse();

        unused = store.integrity().record(new IOException("Input/output error"));

        assertThat(store.integrity().hasUnexplainedFailure()).isTrue();
    }

    static Stream<IOException> otherFailures() {
        return Stream.of(
                new AccessDeniedException("table"),
                new FileSystemException("table", null, "Too many open files"),
                new UnsupportedFormatException(Path.of("table"), "table", 3, 2));
    }

    @ParameterizedTest
    @MethodSource("otherFailures")
    void missingRightsOrDescriptorsAndNewerFormatsAreNotCorruption(IOException failure) {
        openFailure = failure;

        assertThatThrownBy(StoreIntegrity.of(store)::verifyTables).isSameAs(failure);
        assertThat(StoreIntegrity.of(store).damage()).isEmpty();
        assertThat(store.integrity().trouble().orElseThrow()).contains("sstable_");
    }
}
