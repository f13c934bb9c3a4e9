package kvstore.cli.terminal;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import kvstore.directory.FileNames;
import kvstore.io.OperatingSystem;
import kvstore.net.link.Certificates;
import kvstore.production.certs.CertificateDirectories;

/**
 * Checks of the paths that root is about to use. Other users pass. A path is accepted only if no other user can change
 * any of its components, so the result still holds when the path is used.
 */
public final class RootAccess {
    /** The entries whose owner counts as well as the directory's, which may be shared, like a volume. */
    private static final List<String> MARKERS = List.of(
            FileNames.STORE, "NODE", FileNames.LOCK, CertificateDirectories.AUTHORITY + "/" + Certificates.AUTHORITIES);

    private static final int ROOT = 0;

    private static final int WRITABLE_BY_ALL = 2;
    private static final int WRITABLE_BY_GROUP = 020;
    private static final int STICKY = 01000;

    private RootAccess() {}

    public static boolean applies() {
        return !OperatingSystem.isWindows() && "root".equals(System.getProperty("user.name"));
    }

    /**
     * Rejects data that another user owns, can write or can replace. A missing directory in a sticky one such as {@code
     * /tmp} is created, so that no other user can take its name. It is removed on exit if it is still empty.
     */
    public static void checkData(Path path) throws IOException {
        if (applies()) {
            Path real = resolve(path, true);
            if (Files.exists(real)) {
                requireRoots(real);
                if (Files.isDirectory(real) && isShared(real)) {
                    throw sharedRefusal(real);
                }
            }
        }
    }

    /** Like {@link #checkData}, for a directory of backups. */
    public static void checkBackups(Path directory) throws IOException {
        checkData(directory);
        checkData(directory.resolve("files"));
    }

    /**
     * Rejects an output file, or a link to one, that another user could redirect or read. Does not follow the link.
     *
     * @param found whether the caller has seen the file; it must then still exist, or its owner could put it back
     */
    static void checkOutput(Path file, boolean found) throws IOException {
        Path parent = file.toAbsolutePath().getParent();
        if (!applies() || parent == null) {
            return;
        }
        requireFixedEntries(resolve(parent, false));
        if (Files.isSymbolicLink(file)) {
            requireRootsLink(file);
        }
        if (found || Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            checkReplaced(file, uidOf(file));
        }
    }

    /** Rejects an output file that a user has put into a shared directory such as {@code /tmp}, and could then read. */
    static void checkReplaced(Path file, int uid) throws IOException {
        Path parent = file.toAbsolutePath().getParent();
        if (applies() && uid != ROOT && parent != null && isShared(parent)) {
            throw new IOException(file + " is another user's file in a shared directory, so that user could"
                    + " read root's output; remove it, or name another file");
        }
    }

    /**
     * Resolves a path from the top like the kernel, and rejects each step that another user controls.
     *
     * @param creates whether a missing entry of a sticky directory is created as a directory; otherwise it is an error
     */
    private static Path resolve(Path path, boolean creates) throws IOException {
        Path at = Path.of("/");
        List<Path> names = new ArrayList<>();
        path.toAbsolutePath().forEach(names::add);
        for (int links = 0; !names.isEmpty(); ) {
            Path next = at.resolve(names.remove(0)).normalize();
            if (Files.isDirectory(at)) {
                requireFixedEntries(at);
                if (isShared(at)) {
                    claim(next, creates);
                }
            }
            if (Files.isSymbolicLink(next)) {
                if (++links > Destination.MAX_LINKS) {
                    throw new FileSystemException(path.toString(), null, "its symbolic links form a loop");
                }
                requireRootsLink(next);
                Path target = Files.readSymbolicLink(next);
                List<Path> first = new ArrayList<>();
                target.forEach(first::add);
                names.addAll(0, first);
                at = target.isAbsolute() ? Path.of("/") : at;
            } else {
                at = next;
            }
        }
        return at;
    }

    /** Ensures that an entry of a sticky directory exists and is root's, so that only root can remove or rename it. */
    private static void claim(Path entry, boolean creates) throws IOException {
        if (creates && !Files.exists(entry, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectory(
                            entry, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")))
                    .toFile()
                    .deleteOnExit();
        }
        if (uidOf(entry) != ROOT) {
            throw Files.isSymbolicLink(entry) ? linkRefusal(entry) : refusal(entry, "");
        }
    }

    /** Rejects a directory in which another user can replace root's entries. */
    private static void requireFixedEntries(Path directory) throws IOException {
        if (Files.exists(directory) && uidOf(directory) != ROOT) {
            throw refusal(directory, "use a path outside it, or ");
        }
        if (Files.isDirectory(directory) && isShared(directory) && (attribute(directory, "mode") & STICKY) == 0) {
            throw sharedRefusal(directory);
        }
    }

    private static boolean isShared(Path directory) throws IOException {
        int mode = attribute(directory, "mode");
        return (mode & WRITABLE_BY_ALL) != 0
                || ((mode & WRITABLE_BY_GROUP) != 0 && attribute(directory, "gid") != ROOT);
    }

    private static int attribute(Path directory, String name) throws IOException {
        return (Integer) Files.getAttribute(directory, "unix:" + name);
    }

    private static IOException sharedRefusal(Path directory) {
        return new IOException(
                "other users can write " + directory + ", and could redirect root's reads and writes; run"
                        + " 'chmod go-w' on it, use another path, or run the command as an ordinary user");
    }

    private static void requireRoots(Path path) throws IOException {
        boolean hasRootsFiles = false;
        for (String marker : MARKERS) {
            Path file = path.resolve(marker);
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                if (uidOf(file) != ROOT) {
                    throw refusal(file, "");
                }
                hasRootsFiles = true;
            }
        }
        if (uidOf(path) != ROOT) {
            throw refusal(path, hasRootsFiles ? "transfer root's files in it with 'chown -R', and then " : "");
        }
    }

    private static IOException refusal(Path path, String firstStep) throws IOException {
        String owner = Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).getName();
        String user = owner.matches("-?[0-9]+") ? "\\#" + Integer.toUnsignedString(uidOf(path)) : owner;
        return new IOException(path + " belongs to " + owner + ", and root does not work in another user's data; "
                + firstStep + "run the command with 'sudo -u " + user + "'");
    }

    private static void requireRootsLink(Path link) throws IOException {
        if (uidOf(link) != ROOT) {
            throw linkRefusal(link);
        }
    }

    private static IOException linkRefusal(Path link) throws IOException {
        return new IOException(link + " is another user's link, which root does not follow; if you mean "
                + link.resolveSibling(Files.readSymbolicLink(link)) + ", use that path");
    }

    private static int uidOf(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS);
    }
}
