package kvstore.cli.launch;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

/** The size and modification time of each input and jar of a finished build, by path within the repository. */
public final class BuildRecord {
    static final String FILE = "build.properties";
    static final String OUTPUT = "cli/target/";
    static final List<String> JARS = List.of("kv.jar", "kv-course.jar");

    /** Differs from the version of every file, and from a file's absence. */
    private static final String UNKNOWN = "unknown";

    private final Properties versions = new Properties();

    private BuildRecord() {}

    /**
     * Records a full build. Maven calls this method after writing the last jar.
     *
     * @param args the repository, and the start of the build in epoch milliseconds
     */
    public static void main(String[] args) throws IOException {
        Path repository = Path.of(args[0]).normalize();
        BuildRecord record = ofInputs(repository);
        List<String> edited = Sources.modifiedSince(repository, Instant.ofEpochMilli(Long.parseLong(args[1])));
        StaleClasses.expire(repository, edited);
        List<String> replaced = StaleClasses.replacedSources(repository, record.inputs());
        if (!replaced.isEmpty()) {
            StaleClasses.expire(repository, replaced);
            throw new IOException("Maven did not compile " + String.join(", ", replaced)
                    + ", which an older file has replaced; run the same command again");
        }
        record.invalidate(edited);
        record.publish(repository);
    }

    static BuildRecord ofInputs(Path repository) throws IOException {
        BuildRecord record = new BuildRecord();
        Sources.scan(repository).forEach((name, file) -> {
            if (!file.isDirectory()) {
                record.add(name, file);
            }
        });
        return record;
    }

    /** Returns whether the jars in {@link #OUTPUT} are complete, and they and the classes were built from the current inputs. */
    static boolean isCurrent(Path repository) throws IOException {
        BuildRecord actual = ofInputs(repository);
        actual.addJars(repository);
        return actual.versions.equals(read(repository.resolve(OUTPUT)).versions)
                && StaleClasses.replacedSources(repository, actual.inputs()).isEmpty();
    }

    static BuildRecord read(Path directory) throws IOException {
        BuildRecord record = new BuildRecord();
        try (InputStream in = Files.newInputStream(directory.resolve(FILE))) {
            record.versions.load(in);
        }
        return record;
    }

    Set<String> inputs() {
        Set<String> names = new TreeSet<>(versions.stringPropertyNames());
        names.removeIf(name -> name.startsWith(OUTPUT));
        return names;
    }

    /** Returns the inputs that were added, modified or deleted. */
    Set<String> changesSince(BuildRecord earlier) {
        Set<String> names = inputs();
        names.addAll(earlier.inputs());
        names.removeIf(name -> Objects.equals(versions.getProperty(name), earlier.versions.getProperty(name)));
        return names;
    }

    /** Makes inputs count as changed in every later comparison. */
    void invalidate(Collection<String> names) {
        names.forEach(name -> versions.setProperty(name, UNKNOWN));
    }

    /** Declares that the jars in {@link #OUTPUT} were built from these inputs. */
    void publish(Path repository) throws IOException {
        addJars(repository);
        write(repository.resolve(OUTPUT));
    }

    void write(Path directory) throws IOException {
        Path temporary = directory.resolve(FILE + ".new");
        try (OutputStream out = Files.newOutputStream(temporary)) {
            versions.store(out, "See docs/internals/build.md");
        }
        Files.move(temporary, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
    }

    private void addJars(Path repository) throws IOException {
        for (String jar : JARS) {
            add(OUTPUT + jar, Files.readAttributes(repository.resolve(OUTPUT + jar), BasicFileAttributes.class));
        }
    }

    private void add(String name, BasicFileAttributes file) {
        versions.setProperty(name, file.size() + " " + file.lastModifiedTime().toMillis());
    }
}
