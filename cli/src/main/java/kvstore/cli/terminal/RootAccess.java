package kvstore.cli.terminal;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import kvstore.directory.FileNames;
import kvstore.io.RealDisk;
import kvstore.io.internal.OperatingSystem;

/**
 * Checks of the paths that root is about to use. Other users pass. Root is refused another user's existing data, whose
 * owner could not use the files that root creates, and another user's links, which could redirect root's writes.
 *
 * <p>Who owns or can write the directories does not matter: in a container, a checkout or a volume usually belongs to
 * another uid. Such a user can plant a link at any time, so check again when a store is opened.
 */
public final class RootAccess {
    /** The entries that identify a store, a node or a CA. */
    private static final Set<String> MARKERS = Set.of(FileNames.STORE, "NODE", FileNames.LOCK, "authority");

    private static final int ROOT = 0;

    private static final int WRITABLE_BY_ALL = 2;
    private static final int WRITABLE_BY_GROUP = 020;

    private RootAccess() {}

    public static boolean applies() {
        return !OperatingSystem.isWindows() && "root".equals(System.getProperty("user.name"));
    }

    /** Rejects another user's store, node or CA, and another user's links on the path or in the directory. */
    public static void checkData(Path path) throws IOException {
        check(path, name -> MARKERS.contains(name) || FileNames.isData(name));
    }

    /** Like {@link #checkData}, for a directory of backups. */
    public static void checkBackups(Path directory) throws IOException {
        check(directory, name -> MARKERS.contains(name) || name.equals("files"));
    }

    /** Like {@link #checkData}, for a local cluster, whose nodes may have any name. */
    public static void checkCluster(Path directory) throws IOException {
        check(directory, name -> !name.startsWith(".") && !name.equals("lost+found"));
    }

    /** @param isData selects the entries that must be root's; the others must only not be another user's links */
    private static void check(Path path, Predicate<String> isData) throws IOException {
        if (!applies()) {
            return;
        }
        Path directory = resolve(path);
        if (!Files.isDirectory(directory)) {
            return;
        }
        for (String name : RealDisk.instance().list(directory)) {
            Path entry = directory.resolve(name);
            try {
                if (Files.isSymbolicLink(entry)) {
                    requireRootsLink(entry);
                } else if (isData.test(name) && uidOf(entry) != ROOT) {
                    throw refusal(entry);
                }
            } catch (NoSuchFileException e) {
                // An open store has deleted the file since the listing.
            }
        }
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
        var _ = resolve(parent);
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

    /** Resolves a path from the top like the kernel, and rejects each link of another user. */
    private static Path resolve(Path path) throws IOException {
        Path at = Path.of("/");
        List<Path> names = new ArrayList<>();
        path.toAbsolutePath().forEach(names::add);
        for (int links = 0; !names.isEmpty(); ) {
            Path next = at.resolve(names.remove(0)).normalize();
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

    private static boolean isShared(Path directory) throws IOException {
        int mode = attribute(directory, "mode");
        return (mode & WRITABLE_BY_ALL) != 0
                || ((mode & WRITABLE_BY_GROUP) != 0 && attribute(directory, "gid") != ROOT);
    }

    private static int attribute(Path directory, String name) throws IOException {
        return (Integer) Files.getAttribute(directory, "unix:" + name);
    }

    private static IOException refusal(Path path) throws IOException {
        String owner = Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).getName();
        String user = owner.matches("-?[0-9]+") ? "\\#" + Integer.toUnsignedString(uidOf(path)) : owner;
        return new IOException(path + " belongs to " + owner + ", and root does not work in another user's data; "
                + "run the command with 'sudo -u " + user + "'");
    }

    private static void requireRootsLink(Path link) throws IOException {
        if (uidOf(link) != ROOT) {
            throw new IOException(link + " is another user's link, which root does not follow; if you mean "
                    + link.resolveSibling(Files.readSymbolicLink(link)) + ", use that path");
        }
    }

    private static int uidOf(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS);
    }
}
