package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.state.SmallFile;
import kvstore.cluster.state.StateDirectories;
import kvstore.directory.CheckedText;
import kvstore.io.Disk;
import org.slf4j.LoggerFactory;

/**
 * An optional text file in a node's directory, whose released format has no place for a checksum. Once the node has
 * started, the file has a checksummed copy, which wins if it is intact.
 *
 * <p>After a rollback, an earlier release changes or deletes only the original, which would look like corruption. The
 * copy is therefore in {@link StateDirectories#SETTINGS}, which such a release deletes.
 *
 * <p>Writes must not run concurrently.
 */
public record SettingFile(Path directory, String name, Disk disk) {
    /** Returns the text, or empty if the setting is absent. Writes nothing. */
    public Optional<String> read() throws IOException {
        SmallFile copy = copy().orElse(null);
        if (copy != null && copy.exists()) {
            try {
                return Optional.of(copy.readText());
            } catch (CorruptionException e) {
                if (!original().exists()) {
                    throw e;
                }
            }
        }
        return original().exists() ? Optional.of(new String(original().read(), UTF_8)) : Optional.empty();
    }

    /** Like {@link #read}, but also rewrites a corrupt or missing file. The caller must hold the node's lock. */
    Optional<String> readAndRepair() throws IOException {
        Optional<String> text = read();
        if (text.isPresent()) {
            write(text.get());
        }
        return text;
    }

    /** Stores the text durably. An unchanged text only repairs the files, and succeeds on a full disk. */
    public void write(String text) throws IOException {
        byte[] plain = text.getBytes(UTF_8);
        byte[] checksummed = CheckedText.encodeUtf8(text);
        SmallFile copy = copy().orElse(null);
        if (copy == null) {
            original().update(plain);
        } else if (!copy.holds(checksummed)) {
            copy.remove();
            original().update(plain);
            copy.tryUpdate(checksummed);
        } else if (!original().holds(plain)) {
            LoggerFactory.getLogger(SettingFile.class)
                    .warn(
                            "repairing the corrupt or missing file {}; check the disk",
                            original().path());
            original().tryUpdate(plain);
        }
    }

    /** Removes the setting durably. */
    public void remove() throws IOException {
        Optional<SmallFile> copy = copy();
        if (copy.isPresent()) {
            copy.get().remove();
        }
        original().remove();
    }

    private SmallFile original() {
        return new SmallFile(directory.resolve(name), disk);
    }

    private Optional<SmallFile> copy() throws IOException {
        if (!disk.isDirectory(directory) || !NodeIdentity.isIn(directory, disk)) {
            return Optional.empty();
        }
        try {
            Path data = NodeDirectory.filesOf(NodeIdentity.read(directory, disk), directory)
                    .resolve("data");
            return disk.isDirectory(data)
                    ? Optional.of(new SmallFile(
                            data.resolve(StateDirectories.SETTINGS).resolve(name), disk))
                    : Optional.empty();
        } catch (CorruptionException e) {
            return Optional.empty(); // the node cannot start, but its replacement may still need its options
        }
    }
}
