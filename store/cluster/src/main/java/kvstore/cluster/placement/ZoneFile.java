package kvstore.cluster.placement;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kvstore.cluster.state.SmallFile;
import kvstore.directory.CheckedText;
import kvstore.io.Disk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The text file {@code ZONES} in a node's directory, from which a restarted node knows the zone of a member that is down.
 * It is a cache: a reachable member reports its own zone, and a corrupt file counts as empty. Not thread-safe.
 *
 * <pre>
 * n2-5f3a21 east       a member's ID and its zone, which may be empty
 * crc32c 0x1A2B3C4D    checksum of the preceding lines
 * </pre>
 */
public final class ZoneFile {
    private static final Logger LOG = LoggerFactory.getLogger(ZoneFile.class);

    private final SmallFile file;
    private Map<String, String> stored = Map.of();

    public ZoneFile(Path directory, Disk disk) {
        this.file = new SmallFile(directory.resolve("ZONES"), disk);
    }

    /** Returns the zones by member ID. */
    Map<String, String> read() {
        Map<String, String> zones = new TreeMap<>();
        try {
            (file.exists() ? file.readText() : "")
                    .lines()
                    .map(line -> line.split(" ", 2))
                    .filter(words -> words.length == 2)
                    .forEach(words -> zones.put(words[0], words[1]));
        } catch (IOException e) {
            LOG.warn("cannot read {}, so the zones of unreachable nodes are unknown; check the disk", file.path());
        }
        stored = Map.copyOf(zones);
        return zones;
    }

    /** Stores the zones if they have changed. Only logs a failure, so that a full disk does not stop the balancer. */
    void keep(Map<String, String> zones) {
        if (!zones.equals(stored)) {
            file.tryUpdate(CheckedText.encodeUtf8(new TreeMap<>(zones)
                    .entrySet().stream()
                            .map(node -> node.getKey() + " " + node.getValue() + "\n")
                            .collect(Collectors.joining())));
            stored = Map.copyOf(zones);
        }
    }
}
