package kvstore.build.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.UUID;

/** Fingerprints of a build: one for each module's inputs, one for the configuration, and one for the finished jars. */
public final class BuildRecord {
    private static final String FILE = "build.properties";
    private static final String JARS = "jars";

    private final Checkout checkout;
    private final Properties fingerprints = new Properties();

    private BuildRecord(Checkout checkout) {
        this.checkout = checkout;
    }

    /**
     * Records the result of {@code mvn package}, so that the launchers use its jars without building again.
     *
     * @param args the repository, and the start of the build in epoch milliseconds
     */
    public static void main(String[] args) throws IOException {
        Checkout checkout = new Checkout(Path.of(args[0]).normalize());
        Instant start = Instant.ofEpochMilli(Long.parseLong(args[1]));
        BuildRecord record = of(checkout);
        List<Path> stale = new ArrayList<>();
        for (var inputs : checkout.inputs().entrySet()) {
            if (inputs.getValue().values().stream().anyMatch(file -> wasModifiedSince(file, start))) {
                record.fingerprints.remove(inputs.getKey());
            }
            stale.addAll(staleClasses(checkout, inputs.getValue().keySet()));
        }
        for (Path file : stale) {
            Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        }
        if (!stale.isEmpty()) {
            throw new IOException(
                    "Maven kept " + stale + ", whose source an older file has replaced; run the same command again");
        }
        Files.deleteIfExists(checkout.output("kv-libraries.jar"));
        record.publish();
    }

    /** A time in the future is no edit: it comes from another machine's clock or time zone. */
    private static boolean wasModifiedSince(BasicFileAttributes file, Instant start) {
        Instant modified = file.lastModifiedTime().toInstant();
        return modified.isAfter(start) && !modified.isAfter(Instant.now());
    }

    /** Scans the checkout. */
    static BuildRecord of(Checkout checkout) throws IOException {
        BuildRecord record = new BuildRecord(checkout);
        for (var inputs : checkout.inputs().entrySet()) {
            boolean isStale =
                    !staleClasses(checkout, inputs.getValue().keySet()).isEmpty();
            record.fingerprints.put(
                    inputs.getKey(), isStale ? UUID.randomUUID().toString() : fingerprint(inputs.getValue()));
        }
        // Maven's class path files have absolute paths.
        record.fingerprints.put("location", checkout.root().toRealPath().toString());
        record.addJars();
        return record;
    }

    /** Returns the record of the last build, which is empty if there was none. */
    static BuildRecord read(Checkout checkout) throws IOException {
        BuildRecord record = new BuildRecord(checkout);
        if (Files.exists(checkout.output(FILE))) {
            try (InputStream in = Files.newInputStream(checkout.output(FILE))) {
                record.fingerprints.load(in);
            }
        }
        return record;
    }

    /** Returns the names of the modules and other parts that differ. */
    Set<String> changesSince(BuildRecord earlier) {
        Set<String> names = new TreeSet<>(fingerprints.stringPropertyNames());
        names.removeIf(name -> Objects.equals(fingerprints.get(name), earlier.fingerprints.get(name)));
        return names;
    }

    /** Makes parts count as changed until a build succeeds: restoring an input does not restore Maven's outputs. */
    void forget(Collection<String> names) throws IOException {
        names.forEach(fingerprints::remove);
        write();
    }

    /** Declares that the present jars were built from these inputs. */
    void publish() throws IOException {
        addJars();
        write();
    }

    private void addJars() throws IOException {
        List<String> jars =
                Checkout.JARS.stream().map(jar -> "cli/target/" + jar).toList();
        fingerprints.put(JARS, fingerprint(checkout.scan(jars)));
    }

    private void write() throws IOException {
        Path temporary = checkout.output(FILE + ".new");
        try (OutputStream out = Files.newOutputStream(temporary)) {
            fingerprints.store(out, "See docs/internals/build.md");
        }
        Files.move(temporary, checkout.output(FILE), StandardCopyOption.ATOMIC_MOVE);
    }

    private static String fingerprint(SortedMap<Path, BasicFileAttributes> files) {
        StringBuilder listing = new StringBuilder();
        for (Map.Entry<Path, BasicFileAttributes> entry : files.entrySet()) {
            BasicFileAttributes file = entry.getValue();
            if (!file.isDirectory()) {
                listing.append(List.of(
                        entry.getKey(), file.size(), file.lastModifiedTime().toMillis()));
            }
        }
        return UUID.nameUUIDFromBytes(listing.toString().getBytes(UTF_8)).toString();
    }

    /**
     * Returns the class files whose source an older file has replaced, as {@code mv A.java.bak A.java} does. Maven does
     * not compile those again. Finds none on Windows, where Java does not provide a file's status change time.
     */
    private static List<Path> staleClasses(Checkout checkout, Set<Path> inputs) throws IOException {
        List<Path> stale = new ArrayList<>();
        if (checkout.root().getFileSystem().supportedFileAttributeViews().contains("unix")) {
            for (Path input : inputs) {
                Path compiled = checkout.root()
                        .resolve(input.toString()
                                .replaceFirst("/src/(?:main|support)/java/(.*)\\.java$", "/target/classes/$1.class"));
                if (compiled.toString().endsWith(".class")
                        && Files.exists(compiled)
                        && wasMovedAfter(checkout.root().resolve(input), Files.getLastModifiedTime(compiled))) {
                    stale.add(compiled);
                }
            }
        }
        return stale;
    }

    /** A move changes both the directory and the file's status. A swap file or {@code chmod} changes only one of them. */
    private static boolean wasMovedAfter(Path source, FileTime time) throws IOException {
        return Files.getLastModifiedTime(source.resolveSibling("")).compareTo(time) > 0
                && ((FileTime) Files.getAttribute(source, "unix:ctime")).compareTo(time) > 0
                && Files.getLastModifiedTime(source).compareTo(time) <= 0;
    }
}
