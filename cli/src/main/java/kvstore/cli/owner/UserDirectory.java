package kvstore.cli.owner;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.directory.FileNames;
import kvstore.io.OperatingSystem;
import kvstore.io.RealDisk;
import kvstore.net.link.Certificates;
import kvstore.production.certs.CertificateDirectories;

/** A listing of the directory of a store, node, local cluster or CA that belongs to a user other than root. */
public final class UserDirectory {
    /** The file that marks the directory of {@code kv certs}. */
    private static final String CA = CertificateDirectories.AUTHORITY + "/" + Certificates.AUTHORITIES;

    private static final String NODE = "NODE";

    /** The names, besides those of data files, that are not unrelated files of a store made with {@code --create}. */
    private static final Pattern METADATA =
            Pattern.compile("(LOCK|STORE|NODE)(\\..*)?|replication|(UNFINISHED-)?[0-9a-f-]{36}");

    private final Path path;
    private final Inode owner;
    private final Inode marker;
    private final List<Inode> files = new ArrayList<>();
    private final Map<Object, Integer> linksInside = new HashMap<>();

    private UserDirectory(Path path, Inode owner, Inode marker) throws IOException {
        this.path = path;
        this.owner = owner;
        this.marker = marker;
        list(path, Files.exists(path.resolve(NODE)));
    }

    /** Returns whether a directory has the CA of {@code kv certs}. */
    public static boolean hasAuthority(Path directory) {
        return Files.exists(directory.resolve(CA));
    }

    /** Lists a directory. Returns empty if it does not exist, or if root owns both the directory and its store. */
    public static Optional<UserDirectory> at(Path given) throws IOException {
        return at(given, false);
    }

    /** @param preferStore whether the store's owner counts if the directory belongs to a third user */
    private static Optional<UserDirectory> at(Path given, boolean preferStore) throws IOException {
        if (OperatingSystem.isWindows() || !Files.isDirectory(given)) {
            return Optional.empty();
        }
        Path path = given.toRealPath();
        Inode directory = Inode.of(path);
        Inode marker = Inode.of(Stream.of(FileNames.STORE, NODE, CA)
                .map(path::resolve)
                .filter(Files::isRegularFile)
                .findFirst()
                .orElse(path));
        boolean byStore = preferStore && marker.uid() != Inode.ROOT && marker.links() == 1;
        Inode owner = directory.uid() == Inode.ROOT || byStore ? marker : directory;
        return owner.uid() == Inode.ROOT ? Optional.empty() : Optional.of(new UserDirectory(path, owner, marker));
    }

    /** Like {@link #at}, but throws if a link on the way to the directory, or in it, could redirect root's writes. */
    public static Optional<UserDirectory> withoutLinks(Path given) throws IOException {
        Path existing = given.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        requireNoRedirection(existing, existing);
        Optional<UserDirectory> found = at(given, true);
        if (found.isPresent()) {
            found.get().requireNoLinks();
        }
        return found;
    }

    /** A user's symbolic link may lead only to a directory of the same user. */
    private static void requireNoRedirection(Path route, Path target) throws IOException {
        for (Path step = route; step != null; step = step.getParent()) {
            if (!OperatingSystem.isWindows() && Files.isSymbolicLink(step)) {
                int uid = Inode.of(step).uid();
                if (uid != Inode.ROOT && uid != Inode.of(target.toRealPath()).uid()) {
                    throw new IOException(step + " is another user's link, which root does not follow; if you mean "
                            + step.toRealPath() + ", use that path");
                }
                requireNoRedirection(step.resolveSibling(Files.readSymbolicLink(step)), target);
            }
        }
    }

    private void requireNoLinks() throws IOException {
        for (Inode file : files) {
            boolean redirects = file.isSymbolicLink()
                    ? file.uid() != Inode.ROOT
                    : file.uid() != uid() && isLinkedOutside(file) && !file.isTable();
            if (redirects) {
                throw new IOException(file.path() + " is a " + (file.isSymbolicLink() ? "symbolic" : "hard")
                        + " link in another user's directory, which root does not follow; remove it, or run the command with 'sudo -u "
                        + ownerName() + "'");
            }
        }
    }

    private void list(Path directory, boolean all) throws IOException {
        for (String name : RealDisk.instance().list(directory)) {
            Path entry = directory.resolve(name);
            if (all
                    ? !name.equals("lost+found")
                    : isData(name) || Files.exists(entry.resolve(NODE)) || isCertificates(directory, entry)) {
                try {
                    Inode file = Inode.of(entry);
                    files.add(file);
                    linksInside.merge(file.key(), 1, Integer::sum);
                    if (file.isDirectory() && Files.isReadable(entry)) {
                        list(entry, true);
                    }
                } catch (NoSuchFileException e) {
                    // A running server has deleted the entry.
                }
            }
        }
    }

    /** Returns whether {@code kv certs} has written an entry, since its directory may also have unrelated files. */
    private static boolean isCertificates(Path directory, Path entry) {
        return hasAuthority(directory) && Files.exists(entry.resolve(Certificates.AUTHORITIES));
    }

    private static boolean isData(String name) {
        return FileNames.isData(name)
                || FileNames.isLeftOver(name)
                || METADATA.matcher(name).matches();
    }

    private boolean isLinkedOutside(Inode file) {
        return !file.isDirectory() && file.links() > linksInside.getOrDefault(file.key(), 0);
    }

    Path path() {
        return path;
    }

    /** Returns the owner's name, or the user ID if the owner has no account. */
    private String ownerName() throws IOException {
        return Files.getOwner(owner.path()).getName();
    }

    /** Returns whether the user database knows the owner, and so the owner's supplementary groups. */
    boolean ownerHasAccount() throws IOException {
        return !ownerName().matches("-?[0-9]+");
    }

    int uid() {
        return owner.uid();
    }

    int gid() {
        return marker.gid();
    }

    /** Returns whether root created the store, as in a container that has mounted a user's directory. */
    public boolean holdsRootsStore() {
        return marker.uid() == Inode.ROOT;
    }

    /** Returns whether all files belong to the owner. */
    public boolean hasOneOwner() {
        return files.stream().allMatch(file -> file.uid() == uid());
    }

    /** Describes a file of root that can lock the owner out, and the remedy; empty if there is none. */
    public Optional<String> lockout() throws IOException {
        String user = ownerName();
        String quoted = path.toString().matches("[\\w./-]+")
                ? path.toString()
                : "'" + path.toString().replace("'", "'\\''") + "'";
        return files.stream()
                .filter(file -> file.uid() == Inode.ROOT && !file.isSymbolicLink())
                .filter(file -> !(file.isTable() && file.isWorldReadable()))
                .findFirst()
                .map(file -> file.path() + " belongs to root, so " + user + " cannot use it; run: sudo chown -R " + user
                        + " " + quoted);
    }

    /** Returns the warning for a command that does not run as the owner. */
    public String remainsRoot(String reason) throws IOException {
        String user = ownerHasAccount() ? ownerName() : "\\#" + Integer.toUnsignedString(uid());
        return "kv: warning: the command remains root, because " + reason + "; to avoid that, run it with 'sudo -u "
                + user + "'";
    }

    /** Transfers all files to the owner, except for links that lead outside. */
    public void transferAll() throws IOException {
        transferExcept(Set.of());
    }

    /** Like {@link #transferAll}, for the files that root has created since this listing. */
    public void transferNew() throws IOException {
        new UserDirectory(path, owner, marker)
                .transferExcept(files.stream()
                        .filter(file -> file.uid() != uid())
                        .map(Inode::key)
                        .collect(Collectors.toSet()));
    }

    private void transferExcept(Set<Object> keys) throws IOException {
        for (Inode file : files) {
            if (file.uid() != uid() && !file.isSymbolicLink() && !isLinkedOutside(file) && !keys.contains(file.key())) {
                transfer(file.path());
            }
        }
    }

    /** Transfers a file or directory, which must be below {@link #path}. */
    void transfer(Path file) throws IOException {
        try (DirectoryStream<Path> top = Files.newDirectoryStream(file.getRoot())) {
            if (top instanceof SecureDirectoryStream<Path> secure) {
                transfer(secure, file, 0);
            } else {
                transfer(Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS));
            }
        }
    }

    /** Descends with {@code openat}, so that replacing a directory with a link cannot redirect the {@code chown}. */
    private void transfer(SecureDirectoryStream<Path> parent, Path file, int depth) throws IOException {
        Path name = file.getName(depth);
        if (depth == file.getNameCount() - 1) {
            transfer(parent.getFileAttributeView(name, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS));
            return;
        }
        try (SecureDirectoryStream<Path> child = parent.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
            transfer(child, file, depth + 1);
        }
    }

    private void transfer(PosixFileAttributeView file) throws IOException {
        PosixFileAttributes wanted =
                Files.readAttributes(owner.path(), PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (!file.readAttributes().owner().equals(wanted.owner())) {
            try {
                file.setOwner(wanted.owner());
                file.setGroup(wanted.group());
            } catch (FileSystemException e) {
                throw new TransferRefusedException(wanted.owner().getName(), e);
            }
        }
    }

    /** Root may not change a file's owner, as in a container without {@code CAP_CHOWN}, or on NFS. */
    static final class TransferRefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        private TransferRefusedException(String user, IOException cause) {
            super("cannot transfer files to " + user + " (" + cause.getMessage() + ")", cause);
        }
    }
}
