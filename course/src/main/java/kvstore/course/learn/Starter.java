package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Creates a working copy: a week's module with its exercises stubbed out, plus the Maven files to build it. */
final class Starter {
    private final Exercises exercises;
    private final Path root;
    private final boolean signaturesOnly;

    /** @param root the repository root */
    Starter(Exercises exercises, Path root) {
        this(exercises, root, false);
    }

    /** @param signaturesOnly whether to stub out all methods of the core classes instead of only the exercises */
    Starter(Exercises exercises, Path root, boolean signaturesOnly) {
        this.signaturesOnly = signaturesOnly;
        this.exercises = exercises;
        this.root = root;
    }

    /** Creates the copy. The directory must be new or empty, apart from the ignored files of an earlier copy. */
    void writeTo(Path directory) throws IOException {
        if (Files.exists(directory) && !Files.isDirectory(directory)) {
            throw new IOException(directory + " is a file, and the working copy needs a directory");
        }
        if (Files.isDirectory(directory) && !GitFiles.hasOnlyLeftovers(directory)) {
            throw new IOException(directory + " is not empty, and nothing in it is overwritten;"
                    + " continue with 'kv learn check', or choose another directory with --into");
        }
        if (signaturesOnly) {
            Compilation.systemCompiler(); // fails on a JRE before anything is written
        }
        Files.createDirectories(directory.resolve(module()));
        Path real = directory.toRealPath();
        Map<String, String> given = new TreeMap<>(
                Baseline.ofReference(exercises, real, signaturesOnly).files());
        Origins origins = exercises.origins();
        FirstTest.writeTo(real.resolve(module()), exercises.week());
        given.keySet().removeIf(name -> !exercises.isInNewCopy(name));
        write(real, given.keySet().stream().filter(origins::has).toList(), exercises.openAtFirst());
        MavenFiles.writeProject(exercises.week(), real, root);
        Baseline baseline = new Baseline(given);
        Files.write(real.resolve(Baseline.FILE), baseline.toBytes());
        Files.write(real.resolve(Checksums.FILE), Checksums.of(baseline).toBytes());
        GitFiles.writeTo(new CopyFiles(real, false, () -> {}));
        WorkingCopy copy = WorkingCopy.in(real, exercises.week(), root);
        Authorship.recordStubs(exercises, copy);
        SupportJar.update(exercises.week(), copy);
        Files.writeString(real.resolve("README.md"), Readme.of(exercises, real, signaturesOnly));
        if (signaturesOnly) {
            Files.createFile(real.resolve(WorkingCopy.SIGNATURES_ONLY));
        }
    }

    /** Writes only the module's POM and the sources of all tracks, with stubs for the {@code open} tasks. */
    void writeSources(Path directory, Set<String> open) throws IOException {
        write(directory, exercises.origins().names(Origins.Kind.WEEK), open);
    }

    private void write(Path directory, List<String> names, Set<String> open) throws IOException {
        Files.createDirectories(directory.resolve(module()));
        for (String name : names) {
            Files.createDirectories(directory.resolve(name).getParent());
            Files.write(directory.resolve(name), source(name, open));
        }
        String pom = Baseline.decode(CopyPom.of(exercises.origins(), false));
        Files.writeString(
                directory.resolve(exercises.week().pom()),
                MavenFiles.module(module(), pom, directory.toRealPath(), root));
    }

    /** Returns the initial contents of a file, given its name in the copy. */
    byte[] source(String name, Set<String> open) throws IOException {
        if (signaturesOnly && exercises.coreFiles().contains(name)) {
            return Signatures.of(
                            Compilation.systemCompiler(),
                            exercises.week(),
                            Files.readString(exercises.origins().path(name)))
                    .getBytes(UTF_8);
        }
        return exercises.text(name, open);
    }

    private String module() {
        return exercises.week().module();
    }
}
