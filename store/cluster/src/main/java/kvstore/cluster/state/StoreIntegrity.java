package kvstore.cluster.state;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import kvstore.CorruptionException;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.base.Reasons;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;
import kvstore.table.BlockTableVerifier;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;

/**
 * Detects and records corruption in one open store. The first finding marks the store as damaged, until a repair
 * replaces the whole store.
 *
 * <p>A table that fails a checksum, is missing, has the wrong size or has an unreadable sector is corrupt. Other
 * errors, such as missing rights or a newer format, are not corruption, because replacing the files would not help.
 *
 * <p>Thread-safe.
 */
public final class StoreIntegrity {
    private final KeyValueStore store;
    private final Path directory;
    private final Disk disk;
    private final AtomicReference<@Nullable CorruptionException> damage = new AtomicReference<>();
    private volatile BooleanSupplier hasIntactPeer = () -> false;
    private volatile boolean hasUnexplainedFailure;

    /** Why tables could not be verified, by name. */
    private final Map<String, String> unverified = new ConcurrentHashMap<>();

    StoreIntegrity(KeyValueStore store, Path directory, Disk disk) {
        this.store = store;
        this.directory = directory;
        this.disk = disk;
    }

    /** An I/O error in a read. Unlike a failed write, it leaves the files as they were. */
    private static final class ReadException extends IOException {
        private static final long serialVersionUID = 1L;

        ReadException(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    public static StoreIntegrity of(GroupStore store) {
        return store.integrity();
    }

    /** Like {@link GroupStore#open(Path, StoreOptions)}, but reports a table with an unreadable sector as corrupt. */
    public static GroupStore open(Path directory, StoreOptions options) throws IOException {
        try {
            return GroupStore.open(directory, options);
        } catch (IOException e) {
            throw isPlain(e) ? blameTable(e, directory, options.disk()) : e;
        }
    }

    /** Verifies only a table that the failure names, because a store that cannot be opened is tried again and again. */
    private static IOException blameTable(IOException failure, Path directory, Disk disk) {
        try {
            for (long number : FileNames.numbers(disk.list(directory), FileNames::tableNumber)) {
                Path table = directory.resolve(FileNames.table(number));
                if (String.valueOf(failure.getMessage()).contains(table.toString())) {
                    verifyBlocks(disk, table, bytes -> {});
                }
            }
        } catch (IOException e) {
            if (e instanceof CorruptionException damage && isReadError(damage)) { // a newer format also looks corrupt
                return damage;
            }
            failure.addSuppressed(e);
        }
        return failure;
    }

    /** Returns the corruption in the cause chain of a failure. */
    public static Optional<CorruptionException> corruptionIn(Throwable failure) {
        return causeIn(failure, CorruptionException.class);
    }

    private static <T> Optional<T> causeIn(Throwable failure, Class<T> type) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst();
    }

    /** Returns the first corruption that was found. */
    public Optional<CorruptionException> damage() {
        return Optional.ofNullable(damage.get());
    }

    /** Sets the condition under which a failed read is reported as {@code UNAVAILABLE}, so that clients retry it. */
    public void retryReadsWhile(BooleanSupplier hasIntactPeer) {
        this.hasIntactPeer = hasIntactPeer;
    }

    /** Like {@link #record}, for an operation that only reads. */
    IOException recordRead(IOException failure) {
        return record(isPlain(failure) ? new ReadException(failure) : failure);
    }

    /** Records the corruption that caused an operation to fail, if any, and returns the exception for its caller. */
    IOException record(IOException failure) {
        CorruptionException found = corruptionIn(failure).orElse(null);
        if (found == null) {
            try {
                verifySizes(); // a table that is truncated or deleted while it is open causes ordinary I/O errors
                hasUnexplainedFailure = true;
                return failure instanceof ReadException ? forClient(failure) : failure;
            } catch (CorruptionException e) {
                found = e;
            } catch (IOException | IllegalStateException e) {
                failure.addSuppressed(e);
                return failure;
            }
        }
        return forClient(mark(found));
    }

    private IOException forClient(IOException found) {
        if (!hasIntactPeer.getAsBoolean()) {
            return found;
        }
        IOException retry = new RefusedException(
                Reason.UNAVAILABLE, "this replica cannot read its data; try again in a moment: " + found.getMessage());
        retry.initCause(found);
        return retry;
    }

    private CorruptionException mark(CorruptionException found) {
        damage.compareAndSet(null, found);
        return found;
    }

    /**
     * Returns whether this store has caused the failure of a log entry, and then marks it as damaged. After a plain I/O
     * error, this verifies all tables, because it may be a bad sector. A failed read counts even if they pass, because the
     * entry cannot be retried on this instance.
     */
    public boolean explains(IOException failure) {
        if (corruptionIn(failure).isPresent()) {
            return damage().isPresent();
        }
        try {
            if (hasUnexplainedFailure) {
                verifyTables();
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
            return e instanceof CorruptionException;
        }
        return causeIn(failure, ReadException.class)
                .map(error -> mark(unreadable(directory, error)))
                .isPresent();
    }

    /** Returns whether the damage is a read error that no longer occurs in a live table. */
    public boolean isReadableAgain() throws IOException {
        CorruptionException found = damage.get();
        if (found == null || !isReadError(found)) {
            return false;
        }
        try {
            return tables().stream().noneMatch(table -> found.file().endsWith(table.name()))
                    || isReadableAgain(found, disk);
        } catch (NoSuchFileException missing) {
            return false;
        }
    }

    /** As {@link #isReadableAgain()}, for a store that need not be open. */
    public static boolean isReadableAgain(CorruptionException damage, Disk disk) throws IOException {
        if (!isReadError(damage)) {
            return false;
        }
        try {
            verifyBlocks(disk, damage.file(), bytes -> {});
            return true;
        } catch (CorruptionException stillDamaged) {
            return false;
        }
    }

    /** Returns whether the damage may pass, because a table could not be read. */
    public static boolean isReadError(CorruptionException damage) {
        Throwable cause = damage.getCause();
        return cause instanceof CorruptionException ofLink ? isReadError(ofLink) : cause != null && isPlain(cause);
    }

    /** The JDK reports a failed read as a plain {@code IOException}, and a failure to open a file as a subclass. */
    private static boolean isPlain(Throwable failure) {
        return failure.getClass() == IOException.class || failure instanceof ReadException;
    }

    /**
     * Returns whether an operation has failed with an I/O error since the last {@link #verifyTables}. Only a verification
     * can attribute such an error to a table.
     */
    public boolean hasUnexplainedFailure() {
        return hasUnexplainedFailure;
    }

    /** Describes a table whose last verification failed for another reason than corruption. */
    public Optional<String> trouble() {
        return unverified.values().stream().findFirst();
    }

    /** Returns the live tables. */
    public List<TablePart> tables() {
        return store.picture().tables();
    }

    /** Verifies every block of every table. */
    public void verifyTables() throws IOException {
        hasUnexplainedFailure = false;
        unverified.clear();
        for (TablePart table : tables()) {
            verify(table, bytes -> {});
        }
    }

    /**
     * Verifies every block of a table, unless a compaction has deleted the table.
     *
     * @param progress receives the size of each block
     */
    public void verify(TablePart table, IntConsumer progress) throws IOException {
        try {
            verifySize(table);
            verifyBlocks(disk, directory.resolve(table.name()), progress);
            unverified.remove(table.name());
        } catch (CorruptionException e) {
            throw mark(e);
        } catch (IOException e) {
            if (isLive(table)) {
                unverified.put(
                        table.name(),
                        "cannot verify " + directory.resolve(table.name()) + ": " + Reasons.of(e)
                                + "; fix that, and run 'kv cluster check'");
                throw e;
            }
        }
    }

    /** Verifies a checkpoint's hard link to a table, and attributes any corruption to the store's own file. */
    public void verifyLink(Path link) throws IOException {
        try {
            verifyBlocks(disk, link, bytes -> {});
        } catch (CorruptionException e) {
            CorruptionException own =
                    new CorruptionException(directory.resolve(link.getFileName()), e.offset(), e.expected(), e.found());
            own.initCause(e);
            throw mark(own);
        }
    }

    private static void verifyBlocks(Disk disk, Path file, IntConsumer progress) throws IOException {
        for (boolean isRetry = false; ; isRetry = true) {
            try {
                BlockTableVerifier.verifyChecksums(disk, file, progress);
                return;
            } catch (IOException e) {
                if (!isPlain(e)) {
                    throw e;
                }
                if (isRetry) {
                    throw unreadable(file, e);
                }
            }
        }
    }

    private static CorruptionException unreadable(Path file, IOException error) {
        CorruptionException damage =
                new CorruptionException(file, 0, "a readable table", "the error '" + error.getMessage() + "'");
        damage.initCause(error);
        return damage;
    }

    /** Checks that every table exists and has its size. Reads no table. */
    public void verifySizes() throws IOException {
        for (TablePart table : tables()) {
            verifySize(table);
        }
    }

    private void verifySize(TablePart table) throws IOException {
        Path file = directory.resolve(table.name());
        long size = sizeOf(file);
        if (size != table.bytes() && isLive(table)) {
            throw mark(
                    size < 0
                            ? DataDirectory.missing(file)
                            : new CorruptionException(
                                    file, Math.min(size, table.bytes()), table.bytes() + " bytes", size + " bytes"));
        }
    }

    /** Returns -1 for a missing file. */
    private long sizeOf(Path file) throws IOException {
        try {
            return disk.size(file);
        } catch (NoSuchFileException e) {
            return -1;
        }
    }

    private boolean isLive(TablePart table) {
        return tables().stream().anyMatch(live -> live.name().equals(table.name()));
    }
}
