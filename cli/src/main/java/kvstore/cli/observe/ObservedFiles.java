package kvstore.cli.observe;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.Escaping;
import kvstore.directory.FileNames;
import kvstore.files.DiskActivity;
import kvstore.files.DiskActivity.Change;
import kvstore.files.DiskActivity.FileUse;
import kvstore.io.Disk;
import kvstore.watch.StorePicture;
import kvstore.watch.StorePicture.TablePart;

/** Names and lists the files of a store whose formats are unknown. */
record ObservedFiles(Path directory, Disk disk) {
    private static final Set<String> NOT_THE_ENGINES = Set.of(FileNames.STORE, FileNames.LOCK);
    private static final int MAX_NAMES = 3;

    /** Returns a path relative to the store, such as {@code files/7.sst}. */
    String nameOf(Path path) {
        if (path.equals(directory)) {
            return "directory";
        }
        return Escaping.visible((path.startsWith(directory) ? directory.relativize(path) : path).toString());
    }

    /** Describes each file as a table of which only the name and the size are known. */
    List<TablePart> list() {
        List<TablePart> files = new ArrayList<>();
        try {
            addTree(directory, files);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }

    private void addTree(Path path, List<TablePart> files) throws IOException {
        if (disk.isDirectory(path)) {
            for (String name : disk.list(path)) {
                addTree(path.resolve(name), files);
            }
        } else if (!NOT_THE_ENGINES.contains(nameOf(path))) {
            try {
                files.add(new TablePart(
                        nameOf(path), StorePicture.NO_LEVEL, StorePicture.UNKNOWN, disk.size(path), "", ""));
            } catch (NoSuchFileException _) {
                // A concurrent write has deleted it since the listing.
            }
        }
    }

    /** Returns a sentence about the files that appeared and vanished, if any did. */
    Optional<String> describeChanges(DiskActivity activity) {
        List<FileUse> uses = activity.files();
        if (uses.stream().allMatch(use -> use.change() == Change.NONE)) {
            return Optional.empty();
        }
        StringJoiner parts = new StringJoiner("; ");
        for (Change change : List.of(Change.CREATED, Change.TEMPORARY, Change.REPLACED, Change.DELETED)) {
            List<String> names = uses.stream()
                    .filter(use -> use.change() == change)
                    .map(use -> nameOf(use.path()))
                    .toList();
            if (!names.isEmpty()) {
                parts.add(verb(change) + " "
                        + (names.size() > MAX_NAMES ? names.size() + " files" : String.join(", ", names)));
            }
        }
        if (activity.bytesRead() > 0) {
            parts.add("read " + ByteSize.rounded(activity.bytesRead()));
        }
        parts.add("wrote "
                + ByteSize.rounded(
                        uses.stream().mapToLong(FileUse::bytesWritten).sum()));
        return Optional.of(parts.toString());
    }

    static String verb(Change change) {
        return switch (change) {
            case NONE -> "";
            case CREATED -> "created";
            case REPLACED -> "replaced";
            case DELETED -> "deleted";
            case TEMPORARY -> "created and deleted";
        };
    }
}
