package kvstore.cli.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kvstore.directory.DataDirectory;
import kvstore.io.RealDisk;

/**
 * A node option that persists across restarts, in a file in the node's directory.
 *
 * @param directory the node's directory
 * @param name the file name
 */
public record PersistentOption(Path directory, String name) {
    /** Marks an option that must be given explicitly at the node's first start. */
    public static final String UNDECIDED = "";

    /**
     * Returns the option for the certificate directory. It is persisted so that a node never silently starts without
     * TLS.
     */
    public static PersistentOption certificatesOf(Path directory) {
        return new PersistentOption(directory, "CERTS");
    }

    public static PersistentOption zoneOf(Path directory) {
        return new PersistentOption(directory, "ZONE");
    }

    /** Returns the stored value; empty if it was never set, or was cleared. */
    public Optional<String> get() throws IOException {
        Path file = directory.resolve(name);
        return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
    }

    public void set(String value) throws IOException {
        if (!get().equals(Optional.of(value))) {
            byte[] text = (value + "\n").getBytes(StandardCharsets.UTF_8);
            DataDirectory.publish(directory, RealDisk.instance(), name, file -> file.append(text, 0, text.length));
        }
    }

    public void forget() throws IOException {
        Files.deleteIfExists(directory.resolve(name));
    }
}
