package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cli.terminal.AtomicFile;

/**
 * Reads and changes the files of a working copy as {@link Baseline#read raw} texts. A preview keeps its changes in
 * memory, so that a command can show an updated copy without writing to it.
 */
final class CopyFiles {
    private final Path directory;
    private final boolean isPreview;
    private final Runnable beforeWrite;
    private final String backup;

    /** The changes of a preview; empty for a deleted file. */
    private final Map<String, Optional<String>> pending = new TreeMap<>();

    /** @param beforeWrite called before each change of a file, so that tests can interrupt an update */
    CopyFiles(Path directory, boolean isPreview, Runnable beforeWrite) {
        this.directory = directory;
        this.isPreview = isPreview;
        this.beforeWrite = beforeWrite;
        this.backup = "backup/" + (backupsOf(directory).size() + 1);
    }

    /** Returns the backup directories of a copy's earlier updates. */
    static List<Path> backupsOf(Path copy) {
        return Stream.iterate(1, number -> number + 1)
                .map(number -> copy.resolve("backup/" + number))
                .takeWhile(Files::exists)
                .toList();
    }

    boolean isPreview() {
        return isPreview;
    }

    /** The files that a preview would change, other than hidden ones. */
    List<String> pending() {
        return pending.keySet().stream()
                .filter(name -> !name.startsWith(".") && !name.startsWith(DeeperTrack.DIRECTORY))
                .toList();
    }

    /** The directory for this command's backups. It exists once it has a file. */
    String backup() {
        return backup;
    }

    boolean exists(String name) {
        return pending.containsKey(name) ? pending.get(name).isPresent() : Files.exists(directory.resolve(name));
    }

    /** Returns a file's text, which is empty if the file does not exist. */
    String read(String name) throws IOException {
        if (pending.containsKey(name)) {
            return pending.get(name).orElse("");
        }
        return exists(name) ? Baseline.read(directory.resolve(name)) : "";
    }

    /** Like {@link #read}, without the {@link BaseStamp}. */
    String unstamped(String name) throws IOException {
        return BaseStamp.fits(name) ? BaseStamp.strip(read(name)) : read(name);
    }

    /** Lists the files under a subdirectory, sorted. */
    List<String> list(String below) throws IOException {
        return Stream.concat(Exercises.sources(directory, below).stream(), pending.keySet().stream())
                .filter(name -> name.startsWith(below + "/") && exists(name))
                .distinct()
                .sorted()
                .toList();
    }

    /** Replaces a file atomically, unless it has the text already. */
    void write(String name, String text) throws IOException {
        if (exists(name) && read(name).equals(text)) {
            return;
        }
        if (isPreview) {
            pending.put(name, Optional.of(text));
        } else {
            beforeWrite.run();
            AtomicFile.install(directory.resolve(name), text.getBytes(ISO_8859_1));
        }
    }

    /** Appends complete lines, and creates the file even if there are none. */
    void append(String name, String lines) throws IOException {
        String text = read(name);
        write(name, text + (text.isEmpty() || text.endsWith("\n") || lines.isEmpty() ? "" : "\n") + lines);
    }

    /** Appends the lines that a file lacks. */
    void addLines(String name, Collection<String> lines) throws IOException {
        Set<String> present = read(name).lines().collect(Collectors.toSet());
        append(
                name,
                lines.stream()
                        .map(Baseline::encode)
                        .filter(line -> !present.contains(line))
                        .map(line -> line + "\n")
                        .collect(Collectors.joining()));
    }

    /** Moves a file to the backup. */
    void delete(String name) throws IOException {
        backUp(name);
        unlink(name);
    }

    void move(String name, String target) throws IOException {
        write(target, read(name));
        unlink(name);
    }

    private void unlink(String name) throws IOException {
        if (isPreview) {
            pending.put(name, Optional.empty());
        } else {
            beforeWrite.run();
            Files.delete(directory.resolve(name));
        }
    }

    /** Saves a file that is about to change. If it changes twice, the backup keeps the original. */
    void backUp(String name) throws IOException {
        if (!isPreview && exists(name) && !exists(backup + "/" + name)) {
            write(backup + "/" + name, read(name));
        }
    }
}
