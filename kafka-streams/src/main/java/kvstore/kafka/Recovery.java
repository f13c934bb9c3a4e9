package kvstore.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.processor.internals.InternalProcessorContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovery under exactly-once processing: discards data that may differ from the committed changelog.
 *
 * <p><b>Invariant.</b> A store is emptied only if Kafka will restore it from the beginning of its changelog. The store
 * must therefore have a changelog, and no offset may survive, either in the store or in Kafka's checkpoint file.
 * Versions before 4.3 resume from that file, and later versions copy its offsets into the store.
 *
 * <p>The checkpoint file does not prove a clean shutdown: Kafka also writes it during restoration and rebalancing, and
 * then continues processing.
 */
final class Recovery {
    private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);
    private static final String CHECKPOINT_FILE = ".checkpoint";

    private Recovery() {}

    /** Must run before the store is registered with Kafka. */
    static void discardUnreliableData(
            String name, StateStoreContext context, StoreMetadata metadata, Environment environment)
            throws IOException {
        Disk disk = environment.options().disk();
        Path task = context.stateDir().toPath();
        Path checkpoint = task.resolve(CHECKPOINT_FILE);
        // The store may have been emptied or deleted since Kafka wrote the file.
        boolean unrelatedCheckpoint =
                disk.exists(checkpoint) && !metadata.hasOffsets() && !metadata.followsCheckpointFile();
        if (!metadata.hasUncommittedWrites() && !unrelatedCheckpoint) {
            return;
        }
        if (!hasChangelog(name, context, metadata)) {
            if (metadata.hasUncommittedWrites()) {
                LOG.warn(
                        "keeping a state store that may contain aborted writes; it has no changelog: directory={}",
                        task.resolve(name));
            }
            return;
        }
        if (isGlobal(context) && environment.kafka().usesCheckpointFile()) {
            // Kafka has already read the file. It replays the topic from there, which repeats the later writes.
            if (unrelatedCheckpoint && skipsRecords(disk, checkpoint, changelogOf(name, context))) {
                throw new IOException("the global store " + name + " lacks the records before the offsets in "
                        + checkpoint + "; to restore it, stop the application and delete the directory " + task);
            }
            return;
        }
        LOG.warn(
                "emptying a state store that may differ from its changelog; Kafka will restore it: directory={}",
                task.resolve(name));
        if (disk.exists(checkpoint)) {
            disk.delete(checkpoint);
        }
        disk.forceDirectory(task); // a power loss must not bring the file back beside an empty store
        metadata.clearStore();
    }

    /** Returns whether the file has an offset for a topic. It has none for a store that the application has just added. */
    private static boolean skipsRecords(Disk disk, Path checkpoint, @Nullable String topic) throws IOException {
        byte[] text = new byte[Math.toIntExact(disk.size(checkpoint))];
        try (ReadFile file = disk.openRead(checkpoint)) {
            file.read(0, text, 0, text.length);
        }
        return topic != null
                && new String(text, UTF_8)
                        .lines()
                        .anyMatch(line -> line.matches(Pattern.quote(topic) + " \\d+ [1-9]\\d*"));
    }

    private static @Nullable String changelogOf(String name, StateStoreContext context) {
        return context instanceof InternalProcessorContext<?, ?> internal ? internal.changelogFor(name) : null;
    }

    static boolean isGlobal(StateStoreContext context) {
        return context.taskId().partition() < 0;
    }

    /** Kafka's public API lacks this information. For a mock or wrapped context, only a stored offset proves it. */
    private static boolean hasChangelog(String name, StateStoreContext context, StoreMetadata metadata)
            throws IOException {
        return context instanceof InternalProcessorContext<?, ?> internal
                ? internal.changelogFor(name) != null
                : metadata.hasOffsets();
    }
}
