package kvstore.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class LockOwnerTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void staleLockIsAcquiredIfItsPidNowNamesAThreadOfThisProcess(@TempDir Path directory) throws IOException {
        Path thread = Path.of("/proc/thread-self").toRealPath();
        Path file = Files.writeString(directory.resolve("LOCK"), thread.getFileName() + "\n");

        assertThatCode(() -> RealDisk.instance().lock(file).close()).doesNotThrowAnyException();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void thisProcessOwnsTheLockThatItHolds(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("LOCK");
        Closeable lock = RealDisk.instance().lock(file);
        try (lock) {
            assertThat(LockOwner.is(ProcessHandle.current().pid(), file)).isTrue();
        }
    }
}
