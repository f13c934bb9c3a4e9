package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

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
        writeTo(directory, exercises.week().storeTrack());
    }

    /** Creates a copy that also has the files of a track. */
    void writeTo(Path directory, Track track) throws IOException {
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
        if (track == exercises.week().trackOnRequest() || !exercises.hasSecondTrack()) {
            FirstTest.writeTo(real.resolve(module()), exercises.week());
        }
        if (track != exercises.week().trackOnRequest()) {
            given.keySet().removeIf(name -> !exercises.isInNewCopy(name));
        }
        writeSources(real.resolve(module()), exercises.openAtFirst(), given::containsKey);
        MavenFiles.writeProject(exercises.week(), real, root);
        Baseline baseline = new Baseline(given);
        Files.write(real.resolve(Baseline.FILE), baseline.toBytes());
        Files.write(real.resolve(Checksums.FILE), Checksums.of(baseline).toBytes());
        GitFiles.writeTo(new CopyFiles(real, false, () -> {}));
        Files.writeString(real.resolve("README.md"), Readme.of(exercises, real, signaturesOnly));
        if (signaturesOnly) {
            Files.createFile(real.resolve(WorkingCopy.SIGNATURES_ONLY));
        }
    }

    /** Writes only the module's POM and the sources of all tracks, with stubs for the {@code open} tasks. */
    void writeSources(Path module, Set<String> open) throws IOException {
        writeSources(module, open, name -> true);
    }

    private void writeSources(Path module, Set<String> open, Predicate<String> selected) throws IOException {
        for (String file : exercises.copiedFiles()) {
            if (selected.test(module() + "/" + file)) {
                Path copy = module.resolve(file);
                Files.createDirectories(copy.getParent());
                Files.write(copy, source(module() + "/" + file, open));
            }
        }
        Files.writeString(
                module.resolve(Checksums.POM),
                MavenFiles.module(module(), module.toRealPath().resolveSibling(""), root));
    }

    /** Returns the initial contents of a file, whose path is relative to the repository root. */
    byte[] source(String name, Set<String> open) throws IOException {
        if (signaturesOnly && exercises.coreFiles().contains(name)) {
            return Signatures.of(Compilation.systemCompiler(), exercises.week(), Files.readString(root.resolve(name)))
                    .getBytes(UTF_8);
        }
        return exercises.text(name, open);
    }

    private String module() {
        return exercises.week().module();
    }
}
