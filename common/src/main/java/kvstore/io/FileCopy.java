package kvstore.io;

import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import kvstore.io.internal.OwnerOnly;
import kvstore.io.internal.Uninterruptible;

/** Creates independent copies of files. */
final class FileCopy {
    private FileCopy() {}

    /**
     * Copies a file through the operating system and fsyncs the copy. On a file system that supports cloning, such as
     * XFS, this takes almost no time or space, because the files share blocks until one is modified.
     */
    static void bySystem(Path existing, Path copy) throws IOException {
        var _ = Uninterruptible.io(() -> {
            try {
                transfer(existing, copy);
                return true;
            } catch (ClosedByInterruptException e) {
                Files.delete(copy);
                throw e;
            }
        });
    }

    private static void transfer(Path existing, Path copy) throws IOException {
        try (FileChannel source = FileChannel.open(existing, StandardOpenOption.READ);
                FileChannel target = FileChannel.open(
                        copy, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), OwnerOnly.file(copy))) {
            long size = source.size();
            for (long done = 0; done < size; ) {
                long more = source.transferTo(done, size - done, target);
                if (more <= 0) {
                    throw new EOFException(existing + " ends at offset " + done + ", before " + size);
                }
                done += more;
            }
            target.force(true);
        } catch (ClosedByInterruptException | FileSystemException | EOFException e) {
            throw e; // these already name the file
        } catch (IOException e) {
            throw new IOException("cannot copy " + existing + " to " + copy + ": " + e.getMessage(), e);
        }
    }
}
