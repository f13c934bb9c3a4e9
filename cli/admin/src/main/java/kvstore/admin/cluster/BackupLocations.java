package kvstore.admin.cluster;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ScratchDirectory;
import kvstore.cli.terminal.RootAccess;
import kvstore.io.RealDisk;
import kvstore.production.backup.BackupBucket;
import kvstore.production.backup.BackupDirectory;
import kvstore.production.backup.BackupSelector;
import kvstore.production.backup.BackupTarget;
import kvstore.production.s3.Bucket;
import kvstore.production.s3.S3Address;

/** Parses the location of backups: a directory, or {@code s3://bucket/prefix}. */
public final class BackupLocations {
    private BackupLocations() {}

    /** Returns the selector for a location, or for one manifest in it. */
    public static BackupSelector select(String given, ScratchDirectory scratch, CommandContext context)
            throws IOException {
        return S3Address.isMeant(given)
                ? BackupSelector.of(given, address -> bucket(address, scratch, context))
                : BackupSelector.of(directory(given), RealDisk.instance());
    }

    /** Returns the location for a new backup. */
    public static BackupTarget target(String given, ScratchDirectory scratch, CommandContext context)
            throws IOException {
        return S3Address.isMeant(given) ? bucket(given, scratch, context) : localTarget(given);
    }

    /** Returns the directory for a new backup. */
    public static BackupTarget localTarget(String given) throws IOException {
        Path directory = directory(given);
        RootAccess.checkBackups(directory);
        return new BackupDirectory(directory, RealDisk.instance());
    }

    private static BackupBucket bucket(String address, ScratchDirectory scratch, CommandContext context) {
        return new BackupBucket(
                Bucket.at(S3Address.parse(address), context.environment().variables()),
                scratch.path(),
                RealDisk.instance());
    }

    /**
     * Resolves a local backup directory. Rejects URLs, so that a backup to {@code gs://shop} does not end up in a local
     * directory named {@code gs:}.
     */
    private static Path directory(String given) {
        if (given.matches("[A-Za-z][A-Za-z0-9+]+:/.*")) {
            throw new IllegalArgumentException(
                    "a backup location must be a directory or s3://bucket/prefix, not " + given);
        }
        return Path.of(given);
    }
}
