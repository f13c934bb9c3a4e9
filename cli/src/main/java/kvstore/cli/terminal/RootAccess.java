package kvstore.cli.terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import kvstore.directory.FileNames;
import kvstore.io.OperatingSystem;
import kvstore.net.link.Certificates;
import kvstore.production.certs.CertificateDirectories;

/** Checks of the paths that root is about to use, which another user must not be able to redirect. Other users pass. */
public final class RootAccess {
    /** The entries whose owner counts as well as the directory's, which may be shared, like a volume. */
    private static final List<String> MARKERS = List.of(
            FileNames.STORE, "NODE", FileNames.LOCK, CertificateDirectories.AUTHORITY + "/" + Certificates.AUTHORITIES);

    private static final int ROOT = 0;

    private static final int WRITABLE_BY_ALL = 2;

    private RootAccess() {}

    public static boolean applies() {
        return !OperatingSystem.isWindows() && "root".equals(System.getProperty("user.name"));
    }

    /** Rejects another user's data, and a path through another user's link. */
    public static void checkData(Path path) throws IOException {
        if (applies()) {
            requireNoUsersLink(path.toAbsolutePath());
            if (Files.exists(path)) {
                requireRoots(path.toRealPath());
            }
        }
    }

    /** Like {@link #checkData}, but also rejects a directory that the owner of a parent could replace with a link. */
    public static void checkBackups(Path directory) throws IOException {
        checkData(directory);
        checkData(directory.resolve("files"));
        for (Path step = directory.toAbsolutePath(); applies() && step != null; step = step.getParent()) {
            for (Path real = Files.exists(step) ? step.toRealPath() : null; real != null; real = real.getParent()) {
                if (uidOf(real) != ROOT) {
                    throw refusal(real, "");
                }
            }
        }
    }

    /**
     * Rejects an output file behind another user's link, or one that a user has put into a shared directory such as
     * {@code /tmp}, and could then read.
     */
    static void checkOutput(Path target, Path resolved) throws IOException {
        if (applies()) {
            requireNoUsersLink(target.toAbsolutePath());
            Path directory = resolved.toAbsolutePath().getParent();
            if (directory != null
                    && Files.exists(resolved)
                    && uidOf(resolved) != ROOT
                    && ((Integer) Files.getAttribute(directory, "unix:mode") & WRITABLE_BY_ALL) != 0) {
                throw new IOException(resolved + " is another user's file in a shared directory, so that user could"
                        + " read root's output; remove it, or name another file");
            }
        }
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

    private static void requireNoUsersLink(Path path) throws IOException {
        for (Path step = path; step != null; step = step.getParent()) {
            // A cycle of links is neither known to exist nor known not to. A link to a missing file counts.
            if (Files.isSymbolicLink(step) && (Files.exists(step) || Files.notExists(step))) {
                Path next = step.resolveSibling(Files.readSymbolicLink(step));
                if (uidOf(step) != ROOT) {
                    throw new IOException(step + " is another user's link, which root does not follow; if you mean "
                            + next + ", use that path");
                }
                requireNoUsersLink(next);
            }
        }
    }

    private static int uidOf(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS);
    }
}
