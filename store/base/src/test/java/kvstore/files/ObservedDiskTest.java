package kvstore.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import kvstore.directory.FileNames;
import kvstore.files.DiskActivity.Change;
import kvstore.files.DiskActivity.FileUse;
import kvstore.io.AppendFile;
import kvstore.io.ReadFile;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ObservedDiskTest {
    private static final Path STORE = Path.of("/store");
    private static final Path A = STORE.resolve("a");
    private static final Path B = STORE.resolve("b");
    private static final Path TEMPORARY = STORE.resolve("a.tmp");

    private final ObservedDisk disk = new ObservedDisk(new SimulatedDisk());
    private final DiskActivity activity = new DiskActivity();

    @BeforeEach
    void createDirectory() throws IOException {
        disk.createDirectories(STORE);
    }

    @Test
    void totalsCountEveryKindOfCall() throws IOException {
        write(B, 1);
        DiskCounts before = disk.counts();

        write(A, 10);
        read(A, 4);
        disk.rename(A, B);
        disk.delete(B);
        disk.forceDirectory(STORE);

        assertThat(disk.counts().minus(before)).isEqualTo(new DiskCounts(1, 4, 10, 2, 1, 2));
    }

    @Test
    void activityCountsEachFileOnce() throws IOException {
        write(A, 10);
        write(B, 10);

        disk.record(activity, () -> read(B, 3) + read(A, 4) + read(B, 5));
        read(A, 1);

        assertThat(activity.files())
                .extracting(FileUse::path, FileUse::reads, FileUse::bytesRead)
                .containsExactly(tuple(B, 2L, 8L), tuple(A, 1L, 4L));
        assertThat(activity.filesRead()).isEqualTo(2);
        assertThat(activity.bytesRead()).isEqualTo(12);
    }

    @Test
    void otherThreadsCountOnlyInTheTotals() throws IOException {
        disk.record(
                activity,
                () -> CompletableFuture.supplyAsync(
                                () -> {
                                    try {
                                        return write(A, 10);
                                    } catch (IOException e) {
                                        throw new AssertionError(e);
                                    }
                                },
                                Thread::startVirtualThread)
                        .join());

        assertThat(activity.files()).isEmpty();
        assertThat(disk.counts().bytesWritten()).isEqualTo(10);
    }

    @Test
    void fileThatIsRenamedWhileOpenHasItsFinalName() throws IOException {
        write(A, 1);

        disk.record(activity, () -> {
            try (AppendFile file = disk.create(TEMPORARY)) {
                file.append(new byte[7], 0, 7);
                disk.rename(TEMPORARY, A);
                file.append(new byte[2], 0, 2);
                return file.size();
            }
        });

        assertThat(activity.files())
                .extracting(FileUse::path, FileUse::bytesWritten, FileUse::change)
                .containsExactly(tuple(A, 9L, Change.REPLACED));
    }

    @Test
    void activityHasTheNetEffectOnEachName() throws IOException {
        write(B, 1);

        disk.record(activity, () -> {
            write(TEMPORARY, 1);
            disk.delete(TEMPORARY);
            disk.delete(B);
            return write(A, 1);
        });

        assertThat(activity.files())
                .extracting(FileUse::change)
                .containsExactly(Change.TEMPORARY, Change.DELETED, Change.CREATED);
    }

    @Test
    void failedCallIsNotCounted() {
        assertThatThrownBy(() -> disk.delete(A)).isInstanceOf(IOException.class);

        assertThat(disk.counts()).isEqualTo(new DiskCounts(0, 0, 0, 0, 0, 0));
    }

    @Test
    void crashImageHasSubdirectoriesButNoLock() throws IOException {
        disk.createDirectories(STORE.resolve("files"));
        write(STORE.resolve("files/table"), 5);
        write(STORE.resolve(FileNames.LOCK), 1);
        DiskCounts before = disk.counts();

        disk.copyCrashImage(STORE, Path.of("/image"));

        assertThat(disk.list(Path.of("/image"))).containsExactly("files");
        assertThat(disk.size(Path.of("/image/files/table"))).isEqualTo(5);
        assertThat(disk.counts()).isEqualTo(before);
    }

    private int write(Path path, int bytes) throws IOException {
        try (AppendFile file = disk.create(path)) {
            file.append(new byte[bytes], 0, bytes);
            file.force();
        }
        return bytes;
    }

    private int read(Path path, int bytes) throws IOException {
        try (ReadFile file = disk.openImmutable(path)) {
            file.read(0, new byte[bytes], 0, bytes);
        }
        return bytes;
    }
}
