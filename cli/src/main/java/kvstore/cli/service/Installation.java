package kvstore.cli.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import kvstore.cli.owner.UserDirectory;
import kvstore.net.link.Certificates;

/**
 * The directories that the package installs, and their permissions. The service user owns the data directory and its
 * group owns the configuration directory; ownership is copied from those, so no names are hard-coded.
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
     * Transfers ownership of the files that root has written, such as a new node's files or restored data, to the
     * service user. Systemd does this only if the directory itself has a different owner.
     */
    void giveDataToTheNode() throws IOException {
        Optional<UserDirectory> directory = UserDirectory.at(data());
        if (directory.isPresent()) {
            directory.get().transferAll();
        }
    }
}
