package kvstore.course.learn;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Where the repository has the given files of a working copy. A file's name in a copy is its name in the repository,
 * except for the sources in {@code src/support}.
 *
 * @param root the repository root
 */
record Origins(Week week, Path root) {
    /** The module that generates the messages of week 4's gRPC service. */
    static final String PROTOCOL = "common/protocol";

    /** Maven's output directory for protobuf sources. They are generated, so a check uses the repository's. */
    static final String GENERATED = "target/generated-sources/protobuf";

    /** Decides which copies have a file. */
    enum Kind {
        /** The week's own sources and tests. */
        WEEK,
        /** Code that is no lesson, such as a simulator. Only copies of releases before 0.8 have it. */
        SUPPORT
    }

    /**
     * @param below a directory in the copy's module
     * @param directory the repository's directory that has its files
     */
    private record Origin(Kind kind, String below, String directory) {}

    private List<Origin> all() {
        return List.of(
                new Origin(Kind.WEEK, "src/main/", week.module() + "/src/main/"),
                new Origin(Kind.WEEK, "src/test/", week.module() + "/src/test/"),
                new Origin(Kind.SUPPORT, "src/main/", week.module() + "/src/support/"));
    }

    /** Returns a subdirectory of the week's module, such as {@code target/classes}. */
    Path directory(String below) {
        return root.resolve(week.module()).resolve(below);
    }

    /** The sources that the week's tests need and a new copy lacks. */
    Path support() {
        return directory("src/support/java");
    }

    /** Lists the sources, tests and resources of the given kinds, by their names in a copy. */
    List<String> names(Kind first, Kind... others) throws IOException {
        Set<Kind> kinds = EnumSet.of(first, others);
        Set<String> names = new TreeSet<>();
        for (Origin origin : all()) {
            if (kinds.contains(origin.kind)) {
                Exercises.sources(root.resolve(origin.directory), "").forEach(file -> names.add(prefix(origin) + file));
            }
        }
        return List.copyOf(names);
    }

    /** Lists the files of all kinds. */
    List<String> names() throws IOException {
        return names(Kind.WEEK, Kind.SUPPORT);
    }

    /** Returns whether a file of a copy is one of our sources, tests or resources. */
    boolean has(String name) {
        return find(name).isPresent();
    }

    boolean is(Kind kind, String name) {
        return find(name).filter(origin -> origin.kind == kind).isPresent();
    }

    /** Returns our version of a copy's file, which need not exist. */
    Path path(String name) {
        return find(name).map(origin -> path(origin, name)).orElseGet(() -> root.resolve(name));
    }

    /** Like {@link #path}, relative to the repository root. */
    String shown(String name) {
        return root.relativize(path(name)).toString().replace(File.separatorChar, '/');
    }

    private Optional<Origin> find(String name) {
        return all().stream()
                .filter(origin -> name.startsWith(prefix(origin)) && Files.exists(path(origin, name)))
                .findFirst();
    }

    private Path path(Origin origin, String name) {
        return root.resolve(origin.directory)
                .resolve(name.substring(prefix(origin).length()));
    }

    private String prefix(Origin origin) {
        return week.module() + "/" + origin.below;
    }
}
