package kvstore.build.launch;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Brings the jars in {@code cli/target} up to date, and installs copies for a launcher to run. Maven compiles; this
 * class only selects the modules, because Maven would recompile all dependents after any edit.
 */
public final class Build {
    private static final int FAILED = 70;

    /** Stands for Maven. */
    interface Packager {
        /** Builds the jars of modules and their dependencies, or throws. */
        void build(List<String> modules) throws IOException, InterruptedException;
    }

    private final Checkout checkout;
    private final Packager maven;

    Build(Checkout checkout, Packager maven) {
        this.checkout = checkout;
        this.maven = maven;
    }

    /**
     * Builds if necessary, and exits with status 70 after a failure.
     *
     * @param args the repository, the directory for the copies, and the command that starts Maven
     */
    public static void main(String[] args) throws InterruptedException {
        Checkout checkout = new Checkout(Path.of(args[0]).toAbsolutePath().normalize());
        Path run = Path.of(args[1]);
        Build build = new Build(
                checkout, new Maven(List.of(args).subList(2, args.length), checkout.root(), run.resolve("build.log")));
        // The operating system releases the lock however this process ends.
        try (FileChannel lock = FileChannel.open(checkout.output("build.lock"), CREATE, WRITE)) {
            if (lock.tryLock() == null) {
                System.err.println("kv: waiting for another build...");
                lock.lock();
            }
            build.update();
            build.install(run);
        } catch (IOException e) {
            System.err.println("kv: " + (e instanceof FileSystemException ? "the build failed: " + e : e.getMessage()));
            System.exit(FAILED);
        }
    }

    void update() throws IOException, InterruptedException {
        // Scanned before Maven starts, so that the next build detects an edit during this one.
        BuildRecord current = BuildRecord.of(checkout);
        BuildRecord built = BuildRecord.read(checkout);
        Set<String> changes = current.changesSince(built);
        if (changes.isEmpty()) {
            return;
        }
        built.forget(changes);
        List<String> edited =
                checkout.modules().stream().filter(changes::contains).toList();
        clean(edited);
        if (!edited.containsAll(changes) || !buildOnly(edited)) {
            built.forget(Set.of(Checkout.CONFIGURATION));
            buildAll();
        }
        current.publish();
    }

    /** Deletes the outputs that Maven would wrongly keep: deleted resources and messages, and truncated jars. */
    private void clean(List<String> edited) throws IOException {
        for (String module : edited) {
            for (String output : List.of("classes", "generated-sources", "protobuf-maven-plugin")) {
                Checkout.delete(checkout.target(module).resolve(output));
            }
        }
        for (String module : checkout.allModules()) {
            for (Path jar : list(checkout.target(module), "*.jar")) {
                try {
                    new ZipFile(jar.toFile()).close();
                } catch (ZipException _) {
                    Files.delete(jar);
                }
            }
        }
    }

    /** Rebuilds some modules, and returns whether that is enough. */
    private boolean buildOnly(List<String> edited) throws IOException, InterruptedException {
        List<Path> classPath = checkout.classPath();
        if (classPath.isEmpty()
                || !classPath.stream().allMatch(Files::exists)
                || !Files.exists(checkout.output("kv-libraries.jar"))) {
            return false;
        }
        maven.build(edited);
        Path merged = merge("kv.jar", ourJars());
        List<Path> classes = edited.stream()
                .map(module -> checkout.target(module).resolve("classes"))
                .toList();
        if (ApiChanges.affectOtherModules(checkout.output("kv.jar"), merged, classes)) {
            return false;
        }
        Files.move(merged, checkout.output("kv.jar"), ATOMIC_MOVE);
        return true;
    }

    private void buildAll() throws IOException, InterruptedException {
        maven.build(List.of(Checkout.PROGRAM));
        List<Path> ours = ourJars();
        List<Path> libraries = new ArrayList<>(checkout.classPath());
        libraries.removeAll(ours);
        Files.move(merge("kv-libraries.jar", libraries), checkout.output("kv-libraries.jar"), ATOMIC_MOVE);
        Files.move(merge("kv.jar", ours), checkout.output("kv.jar"), ATOMIC_MOVE);
        Files.deleteIfExists(checkout.output("kv-course.jar"));
    }

    private List<Path> ourJars() throws IOException {
        Path root = checkout.root().toRealPath();
        List<Path> targets =
                checkout.modules().stream().map(new Checkout(root)::target).toList();
        List<Path> ours = new ArrayList<>();
        for (Path jar : checkout.classPath()) {
            if (targets.contains(jar.toRealPath().getParent())) {
                ours.add(jar);
            }
        }
        return ours;
    }

    /** Returns a temporary file, so that a failure leaves the previous jar. */
    private Path merge(String name, List<Path> jars) throws IOException {
        Path temporary = checkout.output(name + ".new");
        MergedJar.write(temporary, jars, checkout.version(), name.equals("kv.jar") ? "kv-libraries.jar" : "");
        return temporary;
    }

    /** Replaces the copies by renaming, so that a running process keeps the files that it has opened. */
    void install(Path run) throws IOException {
        boolean hasChanged = false;
        for (String name : Checkout.JARS) {
            Path jar = checkout.output(name);
            Path copy = run.resolve(name);
            if (!Files.exists(jar)) {
                hasChanged |= Files.deleteIfExists(copy);
            } else if (!Files.exists(copy) || !Files.getLastModifiedTime(copy).equals(Files.getLastModifiedTime(jar))) {
                Path temporary = Files.copy(jar, run.resolve(name + ".new"), COPY_ATTRIBUTES, REPLACE_EXISTING);
                Files.move(temporary, copy, ATOMIC_MOVE);
                hasChanged = true;
            }
        }
        if (hasChanged) {
            for (Path archive : list(run, "*.jsa*")) {
                Files.deleteIfExists(archive);
            }
        }
    }

    private static List<Path> list(Path directory, String glob) throws IOException {
        List<Path> files = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, glob)) {
                found.forEach(files::add);
            }
        }
        return files;
    }
}
