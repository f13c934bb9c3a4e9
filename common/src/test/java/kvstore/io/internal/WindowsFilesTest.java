package kvstore.io.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.io.AppendFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WindowsFilesTest {
    private static final Path LOG = Path.of("log");
    private static final Path OTHER = Path.of("other");

    private final List<String> calls = new ArrayList<>();
    private final WindowsFiles windows = new WindowsFiles(new NotedCalls());
    private int refusals;

    @Test
    void openFileIsClosedForRenameAndFsyncedUnderItsNewName() throws IOException {
        AppendFile log = windows.releasable(LOG, new NotedFile(LOG));

        windows.rename(LOG, OTHER);
        log.force();

        assertThat(calls).containsExactly("close log", "rename log other", "force other");
    }

    @Test
    void openFileIsFsyncedBeforeItIsReplaced() throws IOException {
        AppendFile log = windows.releasable(LOG, new NotedFile(LOG));

        windows.rename(OTHER, LOG);
        log.force();

        assertThat(calls).containsExactly("force open log", "close log", "rename other log");
    }

    @Test
    void failedRenameIsNotReportedAsDurable() {
        AppendFile log = windows.releasable(LOG, new NotedFile(LOG));
        refusals = Integer.MAX_VALUE;

        assertThatIOException().isThrownBy(() -> windows.rename(LOG, OTHER)).withMessageContaining("another program");
        assertThatIOException().isThrownBy(log::force);
    }

    @Test
    void fileHeldByAVirusScannerIsRetried() throws IOException {
        refusals = 2;

        windows.delete(LOG);

        assertThat(calls).containsExactly("pause", "pause", "delete log");
    }

    @ParameterizedTest
    @ValueSource(strings = {"con", "NUL.txt", "com1", "data.", "data "})
    void namesInvalidOnWindowsAreRejected(String name) {
        assertThatIOException().isThrownBy(() -> WindowsFiles.checkName(Path.of(name)));
    }

    @ParameterizedTest
    @ValueSource(strings = {".", "..", "console", "com10", ".data"})
    void namesSimilarToInvalidOnesAreAccepted(String name) {
        assertThatCode(() -> WindowsFiles.checkName(Path.of(name))).doesNotThrowAnyException();
    }

    private final class NotedCalls implements WindowsFiles.Calls {
        @Override
        public boolean exists(Path path) {
            return false;
        }

        @Override
        public AppendFile create(Path file) {
            return new NotedFile(file);
        }

        @Override
        public void force(Path file) {
            calls.add("force " + file.getFileName());
        }

        @Override
        public void rename(Path from, Path to) throws IOException {
            change("rename " + from + " " + to);
        }

        @Override
        public void delete(Path file) throws IOException {
            change("delete " + file);
        }

        private void change(String call) throws IOException {
            if (refusals-- > 0) {
                throw new AccessDeniedException(call);
            }
            calls.add(call);
        }

        @Override
        public void pause(int millis) {
            calls.add("pause");
        }
    }

    private final class NotedFile implements AppendFile {
        private final Path path;

        NotedFile(Path path) {
            this.path = path;
        }

        @Override
        public void append(byte[] bytes, int offset, int length) {
            calls.add("append " + path);
        }

        @Override
        public long size() {
            return 0;
        }

        @Override
        public void force() {
            calls.add("force open " + path);
        }

        @Override
        public void close() {
            calls.add("close " + path);
        }
    }
}
