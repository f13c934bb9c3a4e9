package kvstore.production.backup;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.CorruptionException;
import kvstore.UnsupportedFormatException;
import kvstore.io.Disk;

/**
 * A location that stores backups: a {@link BackupDirectory} or a {@link BackupBucket}. Both have the same layout:
 *
 * <pre>
 * files/60303ae2…            data files, shared between backups and named by their SHA-256
 * 20261222T020004Z.backup    the manifest of one {@link Backup}; written last
 * </pre>
 *
 * <p>An interrupted backup has no manifest and is therefore invisible. Several processes may use one target
 * concurrently.
 */
public abstract sealed class BackupTarget permits BackupDirectory, BackupBucket {
    static final String SUFFIX = ".backup";
    static final String FILES = "files";

    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final Pattern TIME = Pattern.compile("[0-9]{8}T[0-9]{6}Z");
    private static final Pattern GENERATED = Pattern.compile(TIME + "\\.backup");

    BackupTarget() {}

    /** Returns the root of the target on {@link #disk}. */
    abstract Path path();

    /** Returns a disk that reads the target's files as well as local files. */
    abstract Disk disk();

    /** Returns the path or URL of a file, such as {@code files/60303ae2…}, for messages. */
    abstract String describe(String name);

    /** Returns whether reading every file is slow or costs money. */
    abstract boolean isRemote();

    /** Returns the names at the top level of the target, sorted. */
    abstract List<String> list() throws IOException;

    /** Returns whether a top-level file belongs to the target's lock. Opening a lock file could release the lock. */
    abstract boolean isLock(String name);

    /** Returns the names of the manifests that have not been renamed, oldest first. */
    public final List<String> names() throws IOException {
        return list().stream().filter(BackupTarget::isGenerated).toList();
    }

    /** Returns whether a manifest still has the timestamp name that the backup gave it. */
    static boolean isGenerated(String name) {
        return GENERATED.matcher(name).matches();
    }

    /**
     * Returns the last intact backup of a cluster. Unlike a {@link Catalog}, this usually reads only one manifest.
     *
     * @param skipped receives the name of each unreadable manifest that was passed over, and the cause
     */
    final Optional<Backup> newestOf(UUID cluster, BiConsumer<String, IOException> skipped) throws IOException {
        List<String> names = names();
        for (int i = names.size() - 1; i >= 0; i--) {
            try {
                Backup backup = read(names.get(i));
                if (backup.cluster().equals(cluster)) {
                    return Optional.of(backup);
                }
            } catch (CorruptionException | UnsupportedFormatException | FileSystemException e) {
                skipped.accept(names.get(i), e);
            }
        }
        return Optional.empty();
    }

    final Backup read(String name) throws IOException {
        return Backup.read(path().resolve(name), disk());
    }

    /** Returns the path of a data file, which may not exist. */
    final Path file(String sha256) {
        return path().resolve(FILES).resolve(sha256);
    }

    /** Returns whether a data file exists and has the expected size. */
    final boolean has(Backup.StoredFile file) throws IOException {
        Path path = file(file.sha256());
        return disk().exists(path) && disk().size(path) == file.size();
    }

    /** Returns whether a data file exists and has the expected content. Reads the whole file. */
    final boolean hasIntact(Backup.StoredFile file) throws IOException {
        return has(file) && Sha256.of(file(file.sha256()), disk()).equals(file.sha256());
    }

    /** Creates the staging area for the files of one backup. */
    abstract StagingArea begin() throws IOException;

    /** Moves a fully received file out of the way of the next one, and returns its new path. */
    abstract Path take(Path arrived, String sha256) throws IOException;

    /**
     * Commits a backup by writing its manifest. Fails to commit if a concurrent prune has deleted a file that the
     * backup needs, or if a concurrent backup has committed newer data: the last manifest must be the newest.
     *
     * @return the name of the manifest; empty if the caller must fetch the backup again
     */
    abstract Optional<String> add(Backup backup, StagingArea arrived) throws IOException;

    /** Returns the time in a manifest's name, which is when the backup was completed. */
    static Optional<Instant> timeIn(String name) {
        Matcher time = TIME.matcher(name);
        try {
            return time.find() ? Optional.of(NAME.parse(time.group(), Instant::from)) : Optional.empty();
        } catch (DateTimeParseException notATime) {
            return Optional.empty();
        }
    }

    /** Returns the name for a new manifest. That of a partial backup counts as renamed, so it displaces no other. */
    final String nameFor(Backup backup) throws IOException {
        if (!backup.isPartial()) {
            return nextName();
        }
        List<String> taken = list();
        return Stream.iterate(Instant.now(), time -> time.plusSeconds(1))
                .map(time -> NAME.format(time) + "-partial" + SUFFIX)
                .filter(name -> !taken.contains(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a name that sorts last, even if two backups finish in the same second or the clock was set back. */
    final String nextName() throws IOException {
        List<String> names = names();
        String now = NAME.format(Instant.now()) + SUFFIX;
        String last = names.isEmpty() ? "" : names.getLast();
        return now.compareTo(last) > 0
                ? now
                : NAME.format(NAME.parse(last.replace(SUFFIX, ""), Instant::from)
                                .plusSeconds(1))
                        + SUFFIX;
    }

    /**
     * Deletes all but a cluster's newest backups, and the data files that no remaining backup references. Renamed
     * backups, backups of other clusters and files of other programs are kept.
     *
     * @param count the number of backups to keep
     * @return the number of backups deleted
     * @throws IOException if there is something to delete while a manifest is unreadable; nothing is deleted then
     */
    public abstract int keep(int count, UUID cluster) throws IOException;

    /** Returns a warning with a suggested action if {@link #keep} may have freed no space. */
    Optional<String> pruningWarning() {
        return Optional.empty();
    }
}
