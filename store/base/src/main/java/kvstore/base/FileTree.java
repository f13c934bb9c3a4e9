package kvstore.base;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import kvstore.io.Disk;
import org.jspecify.annotations.Nullable;

/** Recursive operations on directories of the real file system, for tools. A store uses its {@link Disk} instead. */
public final class FileTree {
    private FileTree() {}

    /** Returns the total size of the files, ignoring files that are deleted concurrently. */
    public static long bytes(Path directory) throws IOException {
        long[] bytes = new long[1];
        Files.walkFileTree(directory, new SkippingVanished() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                bytes[0] += attributes.size();
                return FileVisitResult.CONTINUE;
            }
        });
        return bytes[0];
    }

    /** Deletes a file or a directory tree. Does not follow symbolic links, and ignores files that are already gone. */
    public static void delete(Path path) throws IOException {
        Files.walkFileTree(path, new SkippingVanished() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.deleteIfExists(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException e) throws IOException {
                if (e != null) {
                    throw e;
                }
                Files.deleteIfExists(visited);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private static class SkippingVanished extends SimpleFileVisitor<Path> {
        @Override
        public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (e instanceof NoSuchFileException) {
                return FileVisitResult.CONTINUE;
            }
            throw e;
        }
    }
}
