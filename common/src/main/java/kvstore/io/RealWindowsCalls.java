package kvstore.io;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kvstore.io.internal.WindowsFiles;

/** The real Windows file operations. They are not affected by interrupts. */
final class RealWindowsCalls implements WindowsFiles.Calls {
    @Override
    public boolean exists(Path path) {
        return Files.exists(path);
    }

    @Override
    public AppendFile create(Path file) throws IOException {
        return new RealAppendFile(Files.createFile(file));
    }

    @Override
    public void force(Path file) throws IOException {
        try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void delete(Path file) throws IOException {
        Files.delete(file);
    }

    @Override
    public void pause(int millis) {
        boolean interrupted = Thread.interrupted(); // an interrupt would end every pause immediately
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
