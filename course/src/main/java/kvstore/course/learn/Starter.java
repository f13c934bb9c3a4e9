package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Creates a working copy: a week's module with its exercises stubbed out, plus the Maven files to build it. */
final class Starter {
    private static final List<String> COPIED = List.of("src/main", "src/test");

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
        Files.writeString(real.resolve("pom.xml"), MavenFiles.aggregator(exercises.week(), real, root));
        Files.createDirectories(real.resolve(".mvn"));
        Files.writeString(real.resolve(".mvn/maven.config"), MavenFiles.CONFIG);
        Files.writeString(real.resolve("README.md"), Readme.of(exercises, signaturesOnly));
        if (signaturesOnly) {
            Files.createFile(real.resolve(WorkingCopy.SIGNATURES_ONLY));
        }
    }

    /** Writes only the module's sources, with stubs for the {@code open} tasks. */
    void writeSources(Path module, Set<String> open) throws IOException {
        for (String below : COPIED) {
            for (String file : Exercises.sources(root.resolve(module()), below)) {
                writeSource(module, file, open);
            }
        }
    }

    /** @param file the path relative to the module */
    void writeSource(Path module, String file, Set<String> open) throws IOException {
        Path copy = module.resolve(file);
        Files.createDirectories(copy.getParent());
        String name = module() + "/" + file;
        if (signaturesOnly && exercises.coreFiles().contains(name)) {
            Files.writeString(
                    copy,
                    Signatures.of(
                            Compilation.systemCompiler(), exercises.week(), Files.readString(root.resolve(name))));
        } else {
            Files.write(copy, exercises.text(name, open));
        }
    }

    private String module() {
        return exercises.week().module();
    }
}
