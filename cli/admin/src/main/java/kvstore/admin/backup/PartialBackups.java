package kvstore.admin.backup;

import java.io.IOException;
import java.util.Optional;
import kvstore.cli.command.CommandContext;
import kvstore.net.Slots;
import kvstore.production.backup.BackupSelector;
import kvstore.production.backup.StoredBackup;

/** Messages about the backups that a recovery has written without some shards. */
final class PartialBackups {
    private static final int PERCENT = 100;

    private PartialBackups() {}

    /** Describes what a backup lacks; empty if it is complete. */
    static Optional<String> loss(StoredBackup backup) {
        return backup.missingSlots() == 0
                ? Optional.empty()
                : Optional.of("partial: it lacks about " + Math.max(1, backup.missingSlots() * PERCENT / Slots.COUNT)
                        + " % of all keys");
    }

    static void warnOfSkipped(BackupSelector backups, CommandContext context) throws IOException {
        for (String manifest : backups.skippedPartial()) {
            context.note("kv: warning: " + manifest + " is partial, and is used only if you name it");
        }
    }
}
