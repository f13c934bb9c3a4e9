package kvstore.admin.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kvstore.CorruptionException;
import kvstore.cli.command.Engines;
import kvstore.cli.store.RequiredEngine;
import kvstore.cli.terminal.Failures;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.FileLockedException;
import kvstore.io.RealDisk;

/**
 * Checks a store's directory without modifying it: usability, permissions, engine and lock.
 *
 * @param path the directory as the user gave it
 * @param engine the engine for a new store
 * @param required whether an existing store must have this engine too
 */
record DirectoryCheck(Path path, String engine, boolean required) {
    private static final String ABOUT = "directory";
    private static final String STORE = "store";

    /** Returns the directory or its nearest existing ancestor; empty if there is none. */
    Optional<Path> existing() {
        Path at = path.toAbsolutePath().normalize();
        while (at != null && !Files.exists(at)) {
            at = at.getParent();
        }
        return Optional.ofNullable(at);
    }

    /**
     * Returns the existing store's engine; empty if there is no store, or if its file is unreadable, which is reported
     * separately.
     */
    Optional<String> owner() {
        try {
            return DataDirectory.engineOf(path, RealDisk.instance());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    List<Finding> findings() throws IOException {
        Path there = existing().orElse(path);
        if (!Files.isDirectory(there)) {
            return List.of(Finding.problem(
                    ABOUT,
                    there + " is a file, not a directory",
                    "choose another directory: --data DIR, or move the file away"));
        }
        if (Files.getFileStore(there).isReadOnly()) {
            return List.of(Finding.problem(
                    ABOUT,
                    there + " is on a read-only file system",
                    "choose another directory: --data DIR, or mount it for writing; 'kv verify' works there too"));
        }
        if (!Files.isWritable(there) || !Files.isReadable(there) || !Files.isExecutable(there)) {
            return List.of(Finding.problem(
                    ABOUT,
                    "no permission to read, write and enter " + there,
                    "become its owner, or let its owner allow it: chmod u+rwx; or choose another one: --data DIR"));
        }
        if (!Files.exists(path)) {
            return List.of(Finding.fine(ABOUT, path + " does not exist yet, and can be created in " + there));
        }
        List<Finding> findings = new ArrayList<>(List.of(permissions()));
        findings.addAll(store());
        return List.copyOf(findings);
    }

    private Finding permissions() throws IOException {
        if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Set<PosixFilePermission> allowed = Files.getPosixFilePermissions(path);
            if (allowed.contains(PosixFilePermission.OTHERS_WRITE)) {
                return Finding.warning(
                        ABOUT, "all users can write to " + path, "remove that permission: chmod o-w " + path);
            }
            if (allowed.contains(PosixFilePermission.OTHERS_READ)) {
                return Finding.note(ABOUT, "all users can read " + path, "if they should not: chmod go-rwx " + path);
            }
        }
        return Finding.fine(ABOUT, path + " exists, and is readable and writable");
    }

    private List<Finding> store() throws IOException {
        List<Finding> findings = new ArrayList<>();
        try {
            findings.add(owner(DataDirectory.engineOf(path, RealDisk.instance())));
        } catch (CorruptionException e) {
            findings.add(Finding.damaged(
                    STORE, Failures.message(e), "back up the directory, then replace the file with an intact copy"));
        } catch (IOException e) {
            findings.add(Finding.problem(STORE, Failures.message(e), "use the program that wrote it"));
        }
        Path lock = path.resolve(FileNames.LOCK);
        if (Files.exists(lock)) {
            lock(lock).ifPresent(findings::add);
        }
        return findings;
    }

    private Finding owner(Optional<String> owner) throws IOException {
        if (owner.isEmpty()) {
            boolean empty = RealDisk.instance().list(path).isEmpty();
            return empty
                    ? Finding.fine(STORE, "none yet")
                    : Finding.note(
                            STORE,
                            "none, but other files, which a store would not change",
                            "use an empty or a new directory, to keep them apart");
        }
        if (required && !RequiredEngine.accepts(engine, owner.get())) {
            return Finding.problem(
                    STORE,
                    "it belongs to the engine " + Engines.label(owner.get()) + ", and " + Engines.label(engine)
                            + " does not open it",
                    "leave out --engine, or choose another directory: --data DIR");
        }
        return Finding.fine(STORE, "of the engine " + Engines.label(owner.get()));
    }

    private Optional<Finding> lock(Path lock) {
        try {
            RealDisk.instance().requireUnlocked(lock);
            return Optional.empty();
        } catch (FileLockedException e) {
            String who = e.holderPid().isPresent()
                    ? "process " + e.holderPid().getAsLong()
                    : "another process, perhaps in another container or on another machine";
            return Optional.of(Finding.problem(
                    "lock",
                    "the store is open in " + who + ", so no other process can open it",
                    "close it there first"));
        } catch (IOException e) {
            return Optional.of(Finding.problem(
                    "lock",
                    "the store's file " + FileNames.LOCK + " cannot be locked: " + Failures.message(e),
                    "let its owner allow it: chmod u+rw " + lock + "; on a network file system, choose a local disk"));
        }
    }
}
