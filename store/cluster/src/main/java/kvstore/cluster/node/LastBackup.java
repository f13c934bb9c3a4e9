package kvstore.cluster.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import kvstore.CorruptionException;
import kvstore.cluster.v1.NoteBackupReply;
import kvstore.io.Disk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time of the last backup reported to this node, stored in the file {@code BACKUP}. It is not a cluster setting:
 * backups are made around upgrades, and writing a setting would prevent a downgrade.
 *
 * <p>Thread-safe.
 */
final class LastBackup {
    private static final Logger LOG = LoggerFactory.getLogger(LastBackup.class);

    private static final String FILE = "BACKUP";

    private final SettingFile file;

    private volatile long seconds;

    LastBackup(Path directory, Disk disk) throws IOException {
        this.file = new SettingFile(directory, FILE, disk);
        try {
            seconds = file.readAndRepair()
                    .map(text -> Instant.parse(text.strip()).getEpochSecond())
                    .orElse(0L);
        } catch (DateTimeParseException | CorruptionException e) {
            LOG.warn("{} contains no valid timestamp; the next backup rewrites it", directory.resolve(FILE));
        }
    }

    synchronized NoteBackupReply note() throws IOException {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        file.write(now + "\n");
        seconds = now.getEpochSecond();
        return NoteBackupReply.getDefaultInstance();
    }

    /** Returns the time in epoch seconds, or 0 if there was no backup. */
    long seconds() {
        return seconds;
    }
}
