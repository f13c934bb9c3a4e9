package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The location and the files of the student's copy of a week's module. */
final class WorkingCopy {
    /** An empty file that marks a copy created with {@code --signatures}. */
    static final String SIGNATURES_ONLY = ".signatures";

    private final Week week;
    private final Path root;
    private final Path directory;
    private final CopyFiles files;

    /** The directory as the user specified it, for messages. */
    private final Path named;

    private WorkingCopy(Week week, Path root, Path directory, Path named, CopyFiles files) {
        this.week = week;
        this.root = root;
        this.directory = directory;
        this.named = named;
        this.files = files;
    }

    /** Opens the copy in a directory, or throws an {@link IOException} that explains how to create it. */
    static WorkingCopy in(Path directory, Week week, Path root) throws IOException {
        return in(directory, week, root, new CopyFiles(directory, false, () -> {}));
    }

    static WorkingCopy in(Path directory, Week week, Path root, CopyFiles files) throws IOException {
        if (!exists(directory, week)) {
            throw new IOException("there is no working copy of " + week + " in " + directory + "; 'kv learn start "
                    + week + " --into " + directory + "' makes one");
        }
        return new WorkingCopy(week, root, directory.toRealPath(), directory, files);
    }

    /**
     * Returns whether a directory has a copy of the week. This needs a tracked file, because ignored files remain after
     * switching to a commit without the copy. Only their projects distinguish weeks 7 and 8.
     */
    static boolean exists(Path directory, Week week) throws IOException {
        return Files.isDirectory(directory.resolve(week.module()))
                && Stream.of(week.module() + "/" + Checksums.POM, Checksums.FILE)
                        .map(directory::resolve)
                        .anyMatch(Files::exists)
                && !(week.hasNodes()
                        && MavenFiles.isProjectOf(week == Week.WEEK7 ? Week.WEEK8 : Week.WEEK7, directory));
    }

    CopyFiles files() {
        return files;
    }

    /** Lists the module's sources, tests and resources, by their names in the copy. */
    List<String> sources() throws IOException {
        return files.list(week.module() + "/src");
    }

    Origins origins() {
        return new Origins(week, root);
    }

    /** The repository root. */
    Path root() {
        return root;
    }

    /** Returns where the copy of another week is expected: next to this one. */
    Path sibling(Week other) {
        return (named.endsWith(directory.getFileName()) ? named : directory).resolveSibling(other.toString());
    }

    /** Returns a file's path for display, based on the directory that the user specified. */
    String shown(String file) {
        return named.resolve(file).toString();
    }

    /** The directory as the user specified it. */
    Path named() {
        return named;
    }

    /** Whether the core classes were reduced to their signatures. Such a copy has no exercise markers. */
    boolean isSignaturesOnly() {
        return Files.exists(directory.resolve(SIGNATURES_ONLY));
    }

    /** A file in the copy. */
    Path file(String name) {
        return directory.resolve(name);
    }

    Path module() {
        return directory.resolve(week.module());
    }

    CopyState state(Exercises exercises) {
        return new CopyState(exercises, this);
    }

    PassRecord passRecord() {
        return new PassRecord(this);
    }

    CopyTests tests() {
        return new CopyTests(week, this);
    }

    CopyBuild build() {
        return new CopyBuild(week, this);
    }
}
