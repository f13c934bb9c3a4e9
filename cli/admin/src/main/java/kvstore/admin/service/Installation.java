package kvstore.admin.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import kvstore.io.RealDisk;
import kvstore.net.link.Certificates;

/**
 * The directories that the package installs, and their permissions. Root and the service's group own the
 * configuration directory; ownership is copied from there, so no names are hard-coded.
 *
 * @param root the file system root; a different directory in tests
 */
record Installation(Path root) {
    Path data() {
        return root.resolve("var/lib/kvstore");
    }

    Settings settings() {
        return new Settings(configuration().resolve("node.conf"));
    }

    /** Returns the certificate directory. The node rereads it periodically, so it picks up renewals. */
    Path certificates() {
        return configuration().resolve("certs");
    }

    private Path configuration() {
        return root.resolve("etc/kvstore");
    }

    void requireUsable() throws IOException {
        if (!Files.isDirectory(configuration())) {
            throw new IOException("there is no " + configuration()
                    + "; 'kv service' needs the Debian package: install it, or run 'kv node' yourself");
        }
        if (!Files.isWritable(configuration())) {
            throw new IOException("'kv service' changes the services of this machine; run it as root, with sudo");
        }
    }

    /**
     * Copies the certificates, because the service user may be unable to read their source, such as a home directory.
     */
    void copyCertificates(Path from) throws IOException {
        Files.createDirectories(certificates());
        if (!Files.isSameFile(from, certificates())) {
            for (String name : List.of(Certificates.AUTHORITIES, Certificates.CERTIFICATE, Certificates.KEY)) {
                Path unfinished = Files.createTempFile(certificates(), name, ".part"); // owner-only access
                Files.write(unfinished, Files.readAllBytes(from.resolve(name)));
                Files.move(unfinished, certificates().resolve(name), StandardCopyOption.ATOMIC_MOVE);
            }
        }
        letTheNodeRead(certificates(), "rwxr-x---");
        for (String name : List.of(Certificates.AUTHORITIES, Certificates.CERTIFICATE, Certificates.KEY)) {
            letTheNodeRead(certificates().resolve(name), "rw-r-----");
        }
    }

    private void letTheNodeRead(Path file, String permissions) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        view.setGroup(
                Files.readAttributes(configuration(), PosixFileAttributes.class).group());
        view.setPermissions(PosixFilePermissions.fromString(permissions));
    }

    /**
     * Makes the data directory root's, so that the service user cannot redirect root's writes. At the next start,
     * systemd finds that the unit's {@code StateDirectory} has the wrong owner, and transfers it with all its files.
     */
    void takeDataDirectory() throws IOException {
        Files.setOwner(Files.createDirectories(data()), Files.getOwner(configuration()));
        Files.setPosixFilePermissions(data(), PosixFilePermissions.fromString("rwx------"));
        for (String name : RealDisk.instance().list(data())) {
            requireNoLink(data().resolve(name));
        }
    }

    /** Returns the data directory, in which the service user has not redirected the files that root reads. */
    Path dataToRead() throws IOException {
        for (String name : List.of("NODE", "LISTEN", "CERTS")) {
            if (Files.exists(data().resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                requireNoLink(data().resolve(name));
            }
        }
        return data();
    }

    private static void requireNoLink(Path entry) throws IOException {
        if (!Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                && (Files.isSymbolicLink(entry) || (Integer) Files.getAttribute(entry, "unix:nlink") > 1)) {
            throw new IOException(entry + " is a link, which root does not follow; remove it");
        }
    }
}
