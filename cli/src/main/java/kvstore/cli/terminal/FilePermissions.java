package kvstore.cli.terminal;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** A file's owner, group and mode, captured so that they can be applied to its replacement. */
final class FilePermissions {
    /** Leaves the replacement with the defaults for a new file. */
    static final FilePermissions DEFAULT = new FilePermissions(Map.of(), false);

    /** Leaves the replacement with mode 600. */
    static final FilePermissions PRIVATE = new FilePermissions(Map.of(), true);

    private static final String VIEW = "unix";

    private final Map<String, Object> attributes;
    private final boolean startsPrivate;

    private FilePermissions(Map<String, Object> attributes, boolean startsPrivate) {
        this.startsPrivate = startsPrivate;
        this.attributes = attributes;
    }

    /** Reads a file's attributes, or returns {@code ofNewFile} if it does not exist. */
    static FilePermissions of(Path file, FilePermissions ofNewFile) throws IOException {
        if (!Files.exists(file) || !hasModes(file)) {
            return ofNewFile;
        }
        Map<String, Object> attributes =
                Files.readAttributes(file, VIEW + ":uid,gid,mode,permissions", LinkOption.NOFOLLOW_LINKS);
        // The file may have appeared since its path was checked.
        RootAccess.checkReplaced(file, (Integer) Objects.requireNonNull(attributes.get("uid")));
        return new FilePermissions(attributes, true);
    }

    /** Returns the creation attributes for the replacement: owner-only until it receives the old file's permissions. */
    FileAttribute<?>[] whileUnfinished(Path file) {
        return startsPrivate && hasModes(file)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
    }

    private static boolean hasModes(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains(VIEW);
    }

    void giveTo(Path file) throws IOException {
        if (!attributes.isEmpty()) {
            giveOwner(file, "gid");
            giveOwner(file, "uid");
            giveMode(file); // last, because chown clears some mode bits
        }
    }

    /** Java's {@code setAttribute} follows a link to set a mode, even with NOFOLLOW_LINKS; a secure stream does not. */
    private void giveMode(Path file) throws IOException {
        if (RootAccess.applies()) {
            try (DirectoryStream<Path> directory = Files.newDirectoryStream(AtomicFile.requireDirectoryFor(file))) {
                if (directory instanceof SecureDirectoryStream<Path> secure) {
                    secure.getFileAttributeView(
                                    file.getFileName(), PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                            .setPermissions(permissions());
                    return;
                }
            }
        }
        set(file, "mode");
    }

    @SuppressWarnings("unchecked")
    private Set<PosixFilePermission> permissions() {
        return (Set<PosixFilePermission>) Objects.requireNonNull(attributes.get("permissions"));
    }

    private void giveOwner(Path file, String which) throws IOException {
        if (!Files.getAttribute(file, VIEW + ":" + which).equals(attributes.get(which))) {
            try {
                set(file, which);
            } catch (FileSystemException e) {
                // Only root may change a file's owner. Otherwise the file keeps the user who wrote it.
            }
        }
    }

    /** Follows no link: the directory's owner could have put one in the place of the file. */
    private void set(Path file, String which) throws IOException {
        Files.setAttribute(file, VIEW + ":" + which, attributes.get(which), LinkOption.NOFOLLOW_LINKS);
    }
}
