package kvstore.course.learn;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings for any Git repository that holds a working copy. */
final class GitFiles {
    private static final List<String> IGNORED =
            List.of("/target/", "/*/target/", "/backup/", "/data/", "/failure.run", ".update*", "*.java.mine*");

    /** Matches {@link #IGNORED}, and the files of IDEs and file managers. */
    private static final Pattern LEFTOVER =
            Pattern.compile("(([^/]+/)?target|backup|data)/.*|failure\\.run|.*\\.(java\\.mine\\d*|iml)"
                    + "|(.*/)?\\.(update|idea/|vscode/|settings/|classpath|project|DS_Store).*");

    /** These files are sets of lines, so two clones never conflict in them. */
    private static final List<String> ATTRIBUTES = List.of(
            "/" + MergeBases.FILE + " merge=union -diff",
            "/" + Inheritance.FILE + " merge=union",
            "/" + Authorship.FILE + " merge=union",
            "/" + PassRecord.FILE + " merge=union");

    private GitFiles() {}

    /** Adds the settings to a copy. An existing ignore file is the student's, and is left unchanged. */
    static void writeTo(CopyFiles files) throws IOException {
        if (!files.exists(".gitignore")) {
            files.addLines(".gitignore", IGNORED);
        }
        files.addLines(".gitattributes", ATTRIBUTES);
        // Created early, so that Git tracks them before they change, and no later commit adds or deletes them.
        files.append(MergeBases.FILE, "");
        files.append(PassRecord.FILE, "");
    }

    /** Returns whether a directory has only what remains of a copy after switching to a commit without it. */
    static boolean hasOnlyLeftovers(Path directory) throws IOException {
        Path real = directory.toRealPath();
        try (Stream<Path> files = Files.walk(real)) {
            return files.filter(file -> !Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS))
                    .map(file -> real.relativize(file).toString().replace(File.separatorChar, '/'))
                    .allMatch(LEFTOVER.asMatchPredicate().or(LastFailure.FILES.asMatchPredicate()));
        }
    }
}
