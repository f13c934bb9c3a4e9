package kvstore.lab.bugs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;

/** Loads the bug files, which are resources in this package. {@code bugs.txt} lists their names in order. */
final class BugFiles {
    static final String LIST = "bugs.txt";
    static final String ENDING = ".bug";

    private BugFiles() {}

    static List<Bug> readAll() {
        return text(LIST)
                .lines()
                .filter(line -> !line.isBlank())
                .map(name -> BugFile.parse(name, text(name + ENDING)))
                .toList();
    }

    /** Returns the directory of the bug files in the repository, for error messages. */
    static String directory() {
        return "course/crash-lab/src/main/resources/"
                + BugFiles.class.getPackageName().replace('.', '/') + "/";
    }

    static String text(String name) {
        try (InputStream in = BugFiles.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("a bug's file is missing: name=" + name);
            }
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
