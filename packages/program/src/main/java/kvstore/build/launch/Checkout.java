package kvstore.build.launch;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The inputs and outputs of the program's build in a copy of the repository. */
record Checkout(Path root) {
    /** The module that depends on the whole program. */
    static final String PROGRAM = "packages/program";

    /** The name of the inputs that may affect every module. */
    static final String CONFIGURATION = "configuration";

    /** In the order of installation: {@code kv.jar} refers to the two before it. */
    static final List<String> JARS = List.of("kv-tools.jar", "kv-libraries.jar", "kv-course.jar", "kv.jar");

    private static final Pattern NOT_OUR_CODE =
            Pattern.compile("(integration-tests|packages)(/.*)?|store/api|client|embedded|kafka-streams");

    /** Matches the files that editors and file managers create. */
    private static final Pattern NOT_AN_INPUT = Pattern.compile("[.#].*|.*~|Thumbs\\.db|desktop\\.ini");

    Path output(String name) {
        return root.resolve("cli/target").resolve(name);
    }

    Path target(String module) {
        return root.resolve(module).resolve("target");
    }

    String version() throws IOException {
        return elements("version").getFirst();
    }

    /** Returns the modules that Maven builds without a profile. */
    List<String> allModules() throws IOException {
        return elements("module");
    }

    /** Returns the modules whose classes are in {@code kv.jar}. */
    List<String> modules() throws IOException {
        return allModules().stream()
                .filter(NOT_OUR_CODE.asMatchPredicate().negate())
                .toList();
    }

    private List<String> elements(String name) throws IOException {
        String pom = Files.readString(root.resolve("pom.xml")).split("</modules>", 2)[0];
        return Pattern.compile("<" + name + ">([^<]+)<")
                .matcher(pom)
                .results()
                .map(element -> element.group(1))
                .toList();
    }

    /** Returns the jars of all modules and libraries, as Maven last resolved them; empty if it never did. */
    List<Path> classPath() throws IOException {
        Path file = target(PROGRAM).resolve("program.classpath");
        return Files.exists(file)
                ? Stream.of(Files.readString(file).strip().split(File.pathSeparator, -1))
                        .map(Path::of)
                        .toList()
                : List.of();
    }

    /** Returns the input files and directories of each module, and those of the {@link #CONFIGURATION}. */
    Map<String, SortedMap<Path, BasicFileAttributes>> inputs() throws IOException {
        Map<String, SortedMap<Path, BasicFileAttributes>> inputs = new TreeMap<>();
        List<String> configuration =
                new ArrayList<>(List.of("pom.xml", "versions.xml", PROGRAM + "/src/main", "packages/patches/src/main"));
        allModules().forEach(module -> configuration.add(module + "/pom.xml"));
        inputs.put(CONFIGURATION, scan(configuration));
        for (String module : modules()) {
            inputs.put(module, scan(List.of(module + "/src/main", module + "/src/support")));
        }
        return inputs;
    }

    /** Returns what exists of some paths, with everything below them. */
    SortedMap<Path, BasicFileAttributes> scan(List<String> paths) throws IOException {
        SortedMap<Path, BasicFileAttributes> found = new TreeMap<>();
        SimpleFileVisitor<Path> collector = new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return visitFile(directory, attributes);
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (!NOT_AN_INPUT.matcher(String.valueOf(file.getFileName())).matches()) {
                    found.put(root.relativize(file), attributes);
                }
                return FileVisitResult.CONTINUE;
            }

            // An editor may also delete a file during the scan.
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                return failure instanceof NoSuchFileException
                        ? FileVisitResult.CONTINUE
                        : super.visitFileFailed(file, failure);
            }
        };
        for (String path : paths) {
            Files.walkFileTree(root.resolve(path), collector);
        }
        return found;
    }

    /** Deletes a file or a directory tree, if it exists. */
    static void delete(Path tree) throws IOException {
        if (Files.exists(tree)) {
            try (Stream<Path> paths = Files.walk(tree)) {
                for (Path path : paths.toList().reversed()) {
                    Files.delete(path);
                }
            }
        }
    }
}
