package kvstore.cluster.members;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.cluster.state.SmallFile;
import kvstore.directory.CheckedText;
import kvstore.io.Disk;
import org.slf4j.LoggerFactory;

/**
 * The text file {@code REPLACES} in a node's directory, which ties the name in {@code --replaces} to one member. A service
 * manager repeats that option at every start, when the name may belong to a healthy successor.
 *
 * <pre>
 * n2                   the name or ID as it was given
 * n2-5f3a21            the ID of the member that it meant; empty if that member had already left
 * crc32c 0x1A2B3C4D    checksum of the preceding lines
 * </pre>
 */
public record ReplacementRecord(Path directory, Disk disk) {
    /** Returns the member to replace: its recorded ID, or else the given name. Empty if there is none. */
    public String resolve(String given) throws IOException {
        return recorded(given).orElse(given);
    }

    /** Durably records what a name means, unless that is known. The caller must hold the node's lock. */
    public void keep(String given, String id) throws IOException {
        if (recorded(given).isEmpty()) {
            file().write(CheckedText.encodeUtf8(given + "\n" + id + "\n"));
        }
    }

    private Optional<String> recorded(String given) throws IOException {
        if (given.isEmpty() || !file().exists()) {
            return Optional.of(given).filter(String::isEmpty);
        }
        try {
            List<String> lines = file().readText().lines().toList();
            return lines.get(0).equals(given) ? Optional.of(lines.get(1)) : Optional.empty();
        } catch (CorruptionException e) {
            LoggerFactory.getLogger(ReplacementRecord.class)
                    .warn("{} is corrupt, so this node replaces no other; check the disk", file().path());
            return Optional.of("");
        }
    }

    private SmallFile file() {
        return new SmallFile(directory.resolve("REPLACES"), disk);
    }
}
