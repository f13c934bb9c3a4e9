package kvstore.io;

/**
 * Identifies a file or directory and its modification state, to detect that it was replaced or changed.
 *
 * @param file an identifier that survives renames and is unique while the file exists or is open
 * @param changed a value that changes with every write to a file, or when a directory's entry is added, removed or
 *     replaced
 */
public record FileIdentity(Object file, Object changed) {
    /** Returns whether both identify the same file, regardless of modifications. */
    public boolean isSameFileAs(FileIdentity other) {
        return file.equals(other.file);
    }
}
