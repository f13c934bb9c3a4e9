package kvstore.io.sim;

import java.nio.file.Path;
import java.util.Set;

/** An operation on a simulated disk. Files are identified by a number that survives renames, like an inode number. */
public sealed interface DiskOperation {
    OperationKind kind();

    /**
     * Returns what must be fsynced to make the operation durable: a {@link Path} for a directory, a {@link Long} for a
     * file.
     */
    Set<Object> needs();

    /** Applies the surviving part of the operation. Directory changes are atomic. */
    void applyTo(FileTree tree, SurvivingData survival);

    /** A directory was created. */
    record CreateDirectory(Path directory) implements DiskOperation {
        @Override
        public OperationKind kind() {
            return OperationKind.CREATE_DIRECTORY;
        }

        @Override
        public Set<Object> needs() {
            return Set.of(FileTree.parentOf(directory));
        }

        @Override
        public void applyTo(FileTree tree, SurvivingData survival) {
            tree.addDirectory(directory);
        }
    }

    /** An empty file was created. */
    record Create(Path path, long file) implements DiskOperation {
        @Override
        public OperationKind kind() {
            return OperationKind.CREATE;
        }

        @Override
        public Set<Object> needs() {
            return Set.of(FileTree.parentOf(path));
        }

        @Override
        public void applyTo(FileTree tree, SurvivingData survival) {
            tree.setName(path, file);
        }
    }

    /** Bytes were appended to a file, possibly over preallocated zeros. */
    final class Append implements DiskOperation {
        private final Path path;
        private final long file;
        private final int offset;
        private final byte[] bytes;

        Append(Path path, long file, int offset, byte[] bytes) {
            this.path = path;
            this.file = file;
            this.offset = offset;
            this.bytes = bytes;
        }

        public Path path() {
            return path;
        }

        long file() {
            return file;
        }

        /** Returns the file offset of the bytes. */
        public int offset() {
            return offset;
        }

        /** Returns the number of bytes. */
        public int length() {
            return bytes.length;
        }

        @Override
        public OperationKind kind() {
            return OperationKind.APPEND;
        }

        @Override
        public Set<Object> needs() {
            return Set.of(file);
        }

        @Override
        public void applyTo(FileTree tree, SurvivingData survival) {
            byte[] survivors = survival.of(bytes);
            tree.body(file).write(offset, survivors, 0, survivors.length);
        }

        @Override
        public String toString() {
            return "Append[path=" + path + ", offset=" + offset + ", length=" + bytes.length + "]";
        }
    }

    /** A file was truncated. */
    record Truncate(Path path, long file, int length) implements DiskOperation {
        @Override
        public OperationKind kind() {
            return OperationKind.TRUNCATE;
        }

        @Override
        public Set<Object> needs() {
            return Set.of(file);
        }

        @Override
        public void applyTo(FileTree tree, SurvivingData survival) {
            tree.body(file).truncate(length);
        }
    }

    /** An fsync of a file, which may have failed. */
    record Force(Path path, long file, boolean failed) implements DiskOperation {
        @Override
        public OperationKind kind() {
            return OperationKind.FORCE;
        }

        @Override
        public Set<Object> needs() {
            return Set.of();
        }

        @Override
        public void applyTo(FileTree tree, SurvivingData survival) {
            // An fsync changes no visible state.
        }
    }

    /** A file was renamed, replacing any file with the target name. */
    record Rename(Path from, Path to, long file) implements DiskOperation {
        @Override
        public OperationKind kind() {
            return OperationKind.RENAME;
        }

        @Override
        public Set<Object> needs() {
            Path source = FileTree.parentOf(from);
            Path target = FileTree.parentOf(to);
            return source.equals(target) ? Set.of(source) : Set.of(source, target);
        }

        @Override
        public void applyTo(FileTree tree, SurvivingData survival) {
            tree.removeName(from);
            tree.setName(to, file);
        }
    }

    /** A hard link was created. */
    record Link(Path existing, Path link, long file) implements DiskOperation {
        @Override
        public OperationKind kind() {
            return OperationKind.LINK;
        }

        @Override
        public Set<Object> needs() {
            return Set.of(FileTree.parentOf(link));
        }

        @Override
        public void applyTo(FileTree tree, SurvivingData survival) {
            tree.setName(link, file);
        }
    }

    /** A file was unlinked. */
    record Delete(Path path) implements DiskOperation {
        @Override
        public OperationKind kind() {
            return OperationKind.DELETE;
        }

        @Override
        public Set<Object> needs() {
            return Set.of(FileTree.parentOf(path));
        }

        @Override
        public void applyTo(FileTree tree, SurvivingData survival) {
            tree.removeName(path);
        }
    }

    /** An fsync of a directory, which may have failed. */
    record ForceDirectory(Path directory, boolean failed) implements DiskOperation {
        @Override
        public OperationKind kind() {
            return OperationKind.FORCE_DIRECTORY;
        }

        @Override
        public Set<Object> needs() {
            return Set.of();
        }

        @Override
        public void applyTo(FileTree tree, SurvivingData survival) {
            // An fsync changes no visible state.
        }
    }
}
