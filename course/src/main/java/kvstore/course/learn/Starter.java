package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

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

    /** Creates the copy. The directory must be new or empty. */
    void writeTo(Path directory) throws IOException {
        if (Files.exists(directory) && !Files.isDirectory(directory)) {
            throw new IOException(directory + " is a file, and the working copy needs a directory");
        }
        if (Files.isDirectory(directory)) {
            try (Stream<Path> there = Files.list(directory)) {
                if (there.findAny().isPresent()) {
                    throw new IOException(directory + " is not empty, and nothing in it is overwritten;"
                            + " continue with 'kv learn check', or choose another directory with --into");
                }
            }
        }
        if (signaturesOnly) {
            Compilation.systemCompiler(); // fails on a JRE before anything is written
        }
        writeSources(directory.resolve(module()), exercises.openAtFirst());
        FirstTest.writeTo(directory.resolve(module()), exercises.week());
        Path real = directory.toRealPath();
        Files.writeString(real.resolve(module()).resolve("pom.xml"), MavenFiles.module(module(), real, root));
        MavenFiles.writeProject(exercises.week(), real, root);
        Baseline baseline = Baseline.ofReference(exercises, real, signaturesOnly);
        Files.write(real.resolve(Baseline.FILE), baseline.toBytes());
        Files.write(real.resolve(Checksums.FILE), Checksums.of(baseline).toBytes());
        writeIgnoreFile(real);
        Files.writeString(real.resolve("README.md"), Readme.of(exercises, real, signaturesOnly));
        if (signaturesOnly) {
            Files.createFile(real.resolve(WorkingCopy.SIGNATURES_ONLY));
        }
    }

    /** Keeps generated files out of any Git repository that holds the copy. An existing file is left unchanged. */
    static void writeIgnoreFile(Path directory) throws IOException {
        Path file = directory.resolve(".gitignore");
        if (!Files.exists(file)) {
            AtomicFile.write(file, "/target/\n/*/target/\n/backup/\n/data/\n/failure.run\n.update*\n".getBytes(UTF_8));
        }
    }

    /** Writes only the module's sources, with stubs for the {@code open} tasks. */
    void writeSources(Path module, Set<String> open) throws IOException {
        for (String file : exercises.copiedFiles()) {
            Path copy = module.resolve(file);
            Files.createDirectories(copy.getParent());
            Files.write(copy, source(module() + "/" + file, open));
        }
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
