package kvstore.course.compare;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.bench.process.Program;
import kvstore.course.learn.Compilation;
import kvstore.lab.bugs.SourceTree;

/**
 * Makes RocksDB available to a measuring process. No jar of this project contains the library or its adapter, so the
 * user's Maven fetches the one, and the other is compiled from the benchmarks' source.
 */
final class RocksDbLibrary {
    private static final String PEERS = "benchmarks/peers";
    private static final String ADAPTERS = PEERS + "/src/main/java/kvstore/bench/peers";
    private static final Pattern VERSION = Pattern.compile("<artifactId>rocksdbjni</artifactId>\\s*<version>([^<]+)<");

    private RocksDbLibrary() {}

    /**
     * Returns the class path of a process that can run RocksDB.
     *
     * @param scratch a directory that lasts as long as that process
     */
    static String classPath(Path scratch, Consumer<String> notes) throws IOException, InterruptedException {
        Path root = SourceTree.find().root();
        Path classes = Files.createDirectory(scratch.resolve("rocksdb"));
        List<Path> classPath = new ArrayList<>(List.of(classes, jar(root, scratch, notes)));
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .forEach(classPath::add);
        List<Path> sources = Stream.of("RocksDb.java", "RocksDbWithFilters.java")
                .map(root.resolve(ADAPTERS)::resolve)
                .toList();
        List<String> errors = Compilation.compile(sources, classPath, classes, root);
        if (!errors.isEmpty()) {
            throw new IOException("cannot compile the adapter of RocksDB: " + errors.getFirst());
        }
        return String.join(
                File.pathSeparator, classPath.stream().map(Path::toString).toList());
    }

    /** Keeps the jar beside the benchmarks' build output. In a read-only checkout, Maven's own cache must do. */
    private static Path jar(Path root, Path scratch, Consumer<String> notes) throws IOException, InterruptedException {
        Path pom = root.resolve(PEERS).resolve("pom.xml");
        Matcher version = VERSION.matcher(Files.readString(pom));
        if (!version.find()) {
            throw new IOException(pom + " names no version of rocksdbjni");
        }
        String name = "rocksdbjni-" + version.group(1) + ".jar";
        Path kept = root.resolve(PEERS).resolve("target").resolve(name);
        if (Files.exists(kept)) {
            return kept;
        }
        notes.accept("kv: fetching RocksDB " + version.group(1) + " with Maven; only the first use needs the network");
        fetch(root, version.group(1), scratch);
        if (!Files.isWritable(root.resolve(PEERS))) {
            return scratch.resolve(name);
        }
        Files.createDirectories(kept.resolveSibling(""));
        Path partial = kept.resolveSibling(name + "." + ProcessHandle.current().pid());
        return Files.move(Files.move(scratch.resolve(name), partial), kept, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void fetch(Path root, String version, Path into) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                File.separatorChar == '\\' ? List.of("cmd", "/c", "mvnw.cmd") : List.of("sh", ".mvn/run"));
        command.addAll(List.of(
                "-q",
                "--non-recursive",
                "dependency:copy",
                "-Dartifact=org.rocksdb:rocksdbjni:" + version,
                "-DoutputDirectory=" + into.toAbsolutePath(),
                "-DmarkersDirectory=" + into.toAbsolutePath()));
        Program.Result result = Program.of(command).in(root).run();
        if (result.status() != 0) {
            throw new IOException(
                    "Maven could not fetch RocksDB; check its settings and the network, or leave out rocksdb: "
                            + result.output()
                                    .lines()
                                    .filter(line -> line.contains("ERROR"))
                                    .findFirst()
                                    .orElse(result.output().strip()));
        }
    }
}
