package kvstore.cli.shell;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.HomePath;
import org.jline.reader.Candidate;

/** File name completion. */
final class FileNameCompleter {
    private static final int MAX = 200;

    private FileNameCompleter() {}

    /** Adds the files that match a partial path. Hidden files are included only if the leading dot was typed. */
    static void add(String begun, List<Candidate> candidates) {
        int nameStart = begun.lastIndexOf('/') + 1;
        String directory = begun.substring(0, nameStart);
        String name = begun.substring(nameStart);
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(Path.of(directory.isEmpty() ? "." : HomePath.expand(directory)))) {
            for (Path file : files) {
                String found = String.valueOf(file.getFileName());
                boolean hidden = found.startsWith(".") && !name.startsWith(".");
                if (!hidden && found.startsWith(name) && found.equals(Escaping.visible(found))) {
                    candidates.add(candidate(directory + found, Files.isDirectory(file)));
                }
                if (candidates.size() == MAX) {
                    return;
                }
            }
        } catch (IOException | DirectoryIteratorException | InvalidPathException e) {
            return; // no candidates
        }
    }

    /** A directory is an incomplete candidate, so that the user can continue the path. */
    private static Candidate candidate(String path, boolean directory) {
        String text = directory ? path + "/" : path;
        return new Candidate(text, text, null, null, null, null, !directory);
    }
}
