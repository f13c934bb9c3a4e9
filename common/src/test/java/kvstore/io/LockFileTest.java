package kvstore.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockFileTest {
    private final RealDisk disk = RealDisk.instance();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @Test
    void secondLockInThisProcessFailsThroughAnyPath() throws IOException {
        Path real = Files.createDirectory(directory.resolve("real"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), real);
        Path file = real.resolve("LOCK");
        Path relative = Path.of("").toAbsolutePath().relativize(file);

        try (Closeable lock = disk.lock(file)) {
            assertThat(lock).isNotNull();
            for (Path same : new Path[] {file, link.resolve("LOCK"), relative, real.resolve("../real/./LOCK")}) {
                assertThatThrownBy(() -> disk.lock(same))
                        .as("%s", same)
                        .asInstanceOf(type(FileLockedException.class))
                        .satisfies(e -> assertThat(e.holderPid())
                                .hasValue(ProcessHandle.current().pid()));
            }
        }
    }

    @Test
    void aLinkToTheLockItselfIsTheSameLock() throws IOException {
        Path file = directory.resolve("LOCK");
        Files.createFile(file);
        Path link = Files.createSymbolicLink(directory.resolve("LINK"), file);

        try (Closeable lock = disk.lock(file)) {
            assertThat(lock).isNotNull();
            assertThatThrownBy(() -> disk.lock(link)).isInstanceOf(FileLockedException.class);
        }
    }

    @Test
    void aLockThatWasClosedCanBeTakenAgain() throws IOException {
        Path file = directory.resolve("LOCK");
        Closeable first = disk.lock(file);
        first.close();

        try (Closeable second = disk.lock(file)) {
            first.close();
            assertThat(second).isNotNull();
            assertThatThrownBy(() -> disk.lock(file)).isInstanceOf(FileLockedException.class);
        }
    }

    @Test
    void aLockThatCouldNotBeTakenIsNotRemembered() throws IOException {
        Path notAFile = Files.createDirectory(directory.resolve("LOCK"));

        assertThatThrownBy(() -> disk.lock(notAFile)).isInstanceOf(IOException.class);
        Files.delete(notAFile);

        disk.lock(notAFile).close();
    }

    @Test
    void lockHeldByAnotherProcessReportsItsPid() throws Exception {
        Path file = directory.resolve("LOCK");
        Process holder = holder(file);
        try {
            assertThatThrownBy(() -> disk.lock(file))
                    .asInstanceOf(type(FileLockedException.class))
                    .satisfies(e -> assertThat(e.holderPid()).hasValue(holder.pid()));
        } finally {
            holder.destroyForcibly().waitFor();
        }

        disk.lock(file).close();
    }

    @Test
    @LongTest
    void checkNamesAnotherProcessAndLeavesTheFileUnchangedAfterItsDeath() throws Exception {
        Path file = directory.resolve("LOCK");
        Process holder = holder(file);
        try {
            assertThatThrownBy(() -> disk.checkNotLocked(file))
                    .asInstanceOf(type(FileLockedException.class))
                    .satisfies(e -> assertThat(e.holderPid()).hasValue(holder.pid()));
        } finally {
            holder.destroyForcibly().waitFor();
        }

        disk.checkNotLocked(file);

        assertThat(file).hasContent(Long.toString(holder.pid()));
        disk.lock(file).close();
    }

    @Test
    void failedSecondLockDoesNotReleaseTheFirst() throws Exception {
        Path file = directory.resolve("LOCK");

        try (Closeable lock = disk.lock(file)) {
            assertThat(lock).isNotNull();
            assertThatThrownBy(() -> disk.lock(file)).isInstanceOf(FileLockedException.class);
            Process other = start(file);
            assertThat(other.waitFor()).isNotZero();
            assertThat(new String(other.getErrorStream().readAllBytes(), UTF_8))
                    .contains("is locked by process " + ProcessHandle.current().pid());
        }
    }

    @Test
    void readingTheFileInTheOwnerProcessKeepsTheLock() throws Exception {
        assumeTrue(LockOwner.canBeSeen());
        Path file = directory.resolve("LOCK");

        try (Closeable lock = disk.lock(file)) {
            assertThat(lock).isNotNull();
            assertThat(Files.readAllBytes(file)).isNotEmpty();
            Process other = start(file);
            assertThat(other.waitFor()).isNotZero();
            assertThat(new String(other.getErrorStream().readAllBytes(), UTF_8))
                    .contains("is locked by process " + ProcessHandle.current().pid());
        }
    }

    @Test
    void aSecondClassLoaderIsLockedOutAndHarmsNothing() throws Exception {
        Path file = directory.resolve("LOCK");

        try (Closeable lock = disk.lock(file);
                URLClassLoader loader = otherClassLoader()) {
            assertThat(lock).isNotNull();
            Class<?> other = loader.loadClass(RealDisk.class.getName());
            Object otherDisk = other.getMethod("instance").invoke(null);
            assertThat(other).isNotEqualTo(RealDisk.class);
            assertThatThrownBy(() -> other.getMethod("lock", Path.class).invoke(otherDisk, file))
                    .cause()
                    .hasMessage(file + " is locked by process "
                            + ProcessHandle.current().pid());
        }

        disk.lock(file).close();
    }

    @Test
    void unregisteredLockInThisProcessStaysValid() throws Exception {
        Path file = directory.resolve("LOCK");

        try (FileChannel stranger = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = stranger.lock()) {
            for (String content : new String[] {"", ProcessHandle.current().pid() + "\n"}) {
                stranger.write(ByteBuffer.wrap(content.getBytes(UTF_8)), 0);
                assertThatThrownBy(() -> disk.lock(file)).isInstanceOf(FileLockedException.class);
            }
            assertThat(lock.isValid()).isTrue();
            assertThat(start(file).waitFor()).isNotZero();
        }
    }

    @Test
    void unloadedApplicationDoesNotKeepItsLock() throws IOException {
        assumeTrue(LockOwner.canBeSeen());
        Path file = directory.toRealPath().resolve("LOCK");
        LockEntry.enter(file).orElseThrow().locked();

        disk.lock(file).close();
    }

    @Test
    void stalePidNeitherLocksNorIsReported() throws Exception {
        assumeTrue(LockOwner.canBeSeen());
        Path file = directory.resolve("LOCK");
        String another = ProcessHandle.current().parent().orElseThrow().pid() + "\n";
        Files.writeString(file, another);
        Process holder = holder(file);
        try {
            Files.writeString(file, another);

            assertThatThrownBy(() -> disk.lock(file))
                    .asInstanceOf(type(FileLockedException.class))
                    .satisfies(e -> assertThat(e.holderPid()).isEmpty());
        } finally {
            holder.destroyForcibly().waitFor();
        }
    }

    @Test
    void closedLockNamesNoOwner() throws IOException {
        Path file = directory.resolve("LOCK");
        Closeable lock = disk.lock(file);
        assertThat(file).hasContent(ProcessHandle.current().pid() + "\n");

        Thread.currentThread().interrupt();
        lock.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(file).hasContent("\n");
    }

    private static URLClassLoader otherClassLoader() {
        URL classes = RealDisk.class.getProtectionDomain().getCodeSource().getLocation();
        return new URLClassLoader(new URL[] {classes}, ClassLoader.getPlatformClassLoader());
    }

    private static Process holder(Path file) throws IOException {
        Process process = start(file);
        String line = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8)).readLine();
        assertThat(line).isEqualTo("locked true");
        return process;
    }

    private static Process start(Path file) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        LockHolder.class.getName(),
                        file.toString())
                .start();
    }
}
