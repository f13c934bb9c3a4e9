package kvstore.cluster.state;

import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.io.Disk;

/**
 * Manages a group's {@code state-<n>} directories, the newest of which holds the store. A fetched snapshot becomes the
 * next one. It is renamed into place only when complete, so a crash leaves either the old store or the new one.
 *
 * <p>Not thread-safe.
 */
public final class StateDirectories {
    private static final Pattern NAME = Pattern.compile("state-([0-9]{1,18})");
    private static final String PART = ".part";

    /** Holds the copies of the node's settings. Releases before 0.6.0 delete it at startup, because of its suffix. */
    public static final String SETTINGS = "settings" + PART;

    private static final String DIVIDED = "divided";

    private final Path group;
    private final Disk disk;

    /** @param group is created if it is missing */
    public StateDirectories(Path group, Disk disk) throws IOException {
        this.group = group;
        this.disk = disk;
        disk.createDirectories(group);
    }

    /** The directory of the store; it may not exist yet. */
    public Path current() throws IOException {
        return state(newest().orElse(1));
    }

    /** Creates an empty staging directory for a snapshot. */
    public Path beginNext() throws IOException {
        Path next = next();
        remove(next);
        disk.createDirectories(next);
        return next;
    }

    /** Durably undoes {@link #adoptNext}, if it has happened since the given store was the current one. */
    public void revertTo(Path store) throws IOException {
        if (!current().equals(store)) {
            disk.rename(current(), next());
            disk.forceDirectory(group);
        }
    }

    /** Deletes the staged snapshot, if there is one. */
    public void discardNext() throws IOException {
        remove(next());
    }

    /** Durably makes the staged snapshot the store's directory. */
    public Path adoptNext() throws IOException {
        Path adopted = state(newest().orElse(1) + 1);
        disk.rename(next(), adopted);
        disk.forceDirectory(group);
        return adopted;
    }

    /** Deletes what a crash may have left. Call only at startup, when no other thread uses the incomplete directories. */
    public void removeOthers() throws IOException {
        removeOlderStores();
        for (String name : disk.list(group)) {
            if (name.endsWith(PART) && !name.equals(SETTINGS)) {
                remove(group.resolve(name));
            }
        }
    }

    /** Deletes the stores that a snapshot has replaced. May run concurrently with {@link #removeDivided}. */
    public void removeOlderStores() throws IOException {
        Path current = current();
        for (String name : disk.list(group)) {
            if (!group.resolve(name).equals(current) && NAME.matcher(name).matches()) {
                remove(group.resolve(name));
            }
        }
    }

    /**
     * Returns the directory of the checkpoint from which new shards start. It is kept until it is explicitly removed.
     *
     * @param placement the placement version at which the shards start
     */
    public Path divided(long placement) {
        return group.resolve(placement == 1 ? DIVIDED : DIVIDED + "-" + placement);
    }

    /** Writes a checkpoint to a directory that does not exist yet. */
    @FunctionalInterface
    public interface Copying {
        void to(Path directory) throws IOException;
    }

    /**
     * Durably creates {@link #divided}. An existing checkpoint is kept, because it means that the log is being
     * replayed.
     */
    public void divide(long placement, Copying data) throws IOException {
        Path divided = divided(placement);
        if (!disk.isDirectory(divided)) {
            Path part = part(divided);
            remove(part);
            data.to(part);
            disk.rename(part, divided);
            disk.forceDirectory(group);
        }
    }

    /** Deletes {@link #divided} if it exists. After a crash it is either complete or absent. */
    public void removeDivided(long placement) throws IOException {
        Path divided = divided(placement);
        if (disk.isDirectory(divided)) {
            Path gone = part(divided);
            remove(gone);
            disk.rename(divided, gone);
            disk.forceDirectory(group);
            remove(gone);
        }
    }

    private static Path part(Path whole) {
        return whole.resolveSibling(whole.getFileName() + PART);
    }

    private Path next() {
        return group.resolve("copy" + PART);
    }

    private Path state(long number) {
        return group.resolve("state-" + number);
    }

    private OptionalLong newest() throws IOException {
        return disk.list(group).stream()
                .map(NAME::matcher)
                .filter(Matcher::matches)
                .mapToLong(name -> Long.parseLong(name.group(1)))
                .max();
    }

    private void remove(Path directory) throws IOException {
        Directories.remove(disk, directory);
    }
}
