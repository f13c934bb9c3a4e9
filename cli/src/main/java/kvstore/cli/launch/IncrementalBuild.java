package kvstore.cli.launch;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import kvstore.base.FileTree;

/**
 * The incremental build of both launchers: rebuilds the changed modules with Maven, and patches their packages into the
 * jars of the previous build. See {@code docs/internals/build.md}.
 */
public final class IncrementalBuild {
    static final int CURRENT = 0;

    /** Equals the exit status after an exception, so the launcher also recovers from a failure of this class. */
    static final int NEEDS_BUILD = 1;

    static final int MAVEN_FAILED = 70;

    /** Activates the POM's profile "patch" in a module. A failed build leaves it, so that the next one resumes. */
    private static final String PATCH_DIRECTORY = "/target/patch";

    private static final Pattern PATCHABLE =
            Pattern.compile("(?<module>.+)/src/(main|support)/(java|resources)/(?<package>kvstore/(.*/)?)[^/]*");

    /** Runs Maven with the profile "patch". */
    interface Maven {
        /** Builds modules and their dependencies, and returns whether the build succeeded. */
        boolean build(List<String> modules) throws IOException, InterruptedException;
    }

    private final Path repository;
    private final Path previous;
    private final Maven maven;
    private final List<String> modules;

    /** @param previous the directory with the launcher's copies of the jars and their record */
    IncrementalBuild(Path repository, Path previous, Maven maven) throws IOException {
        this.repository = repository;
        this.previous = previous;
        this.maven = maven;
        String pom = Files.readString(repository.resolve("pom.xml"));
        modules = Sources.modules(repository).stream()
                .filter(module -> pom.contains("<module>" + module + "</module>"))
                .toList();
    }

    /**
     * Runs in the root of the repository, and exits with 0 if the jars in {@code cli/target} are then current.
     *
     * @param args {@code check}; or {@code patch}, the directory of the previous build, and the command that runs Maven
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path repository = Path.of("").toAbsolutePath();
        if (args[0].equals("check")) {
            System.exit(BuildRecord.isCurrent(repository) ? CURRENT : NEEDS_BUILD);
        }
        Maven maven = selected -> {
            List<String> command = new ArrayList<>(List.of(args).subList(2, args.length));
            command.addAll(List.of("-Dkv.patch", "-pl", String.join(",", selected)));
            command.addAll(List.of("-Denforcer.skip", "-Dmaven.source.skip")); // neither affects the patch
            return new ProcessBuilder(command).inheritIO().start().waitFor() == 0;
        };
        System.exit(new IncrementalBuild(repository, Path.of(args[1]), maven).run());
    }

    /** Returns the exit status. */
    int run() throws IOException, InterruptedException {
        // Scanned before Maven starts, so that the next build detects an edit during this one.
        BuildRecord current = BuildRecord.ofInputs(repository);
        BuildRecord built = BuildRecord.read(previous);
        Set<String> changes = current.changesSince(built);
        changes.addAll(StaleClasses.replacedSources(repository, current.inputs()));
        // If this build fails, restoring an input does not restore Maven's outputs.
        built.invalidate(changes);
        built.write(previous);
        Files.deleteIfExists(repository.resolve(BuildRecord.OUTPUT + BuildRecord.FILE));

        List<String> selected = cleanChangedModules(changes);
        Set<String> inputs = current.inputs();
        inputs.addAll(changes);
        boolean isPatchable = changes.stream().allMatch(PATCHABLE.asMatchPredicate()) && !hasSplitPackage(inputs);
        int status = isPatchable ? patch(selected, modulesByPackage(changes).keySet()) : NEEDS_BUILD;
        if (status == CURRENT) {
            current.publish(repository);
        }
        if (status != MAVEN_FAILED) {
            for (String module : modules) {
                FileTree.delete(repository.resolve(module + PATCH_DIRECTORY));
            }
        }
        return status;
    }

    /** Deletes stale outputs, and returns the modules to build. */
    private List<String> cleanChangedModules(Set<String> changes) throws IOException {
        List<String> selected = new ArrayList<>();
        for (String module : modules) {
            boolean hasChanged = changes.stream().anyMatch(name -> name.startsWith(module + "/src/"));
            if (hasChanged) {
                // Maven would keep a deleted resource, and miss an edit that is older than its class file.
                FileTree.delete(repository.resolve(module + "/target/classes"));
            }
            if (changes.stream().anyMatch(name -> name.startsWith(module + "/src/main/proto/"))) {
                FileTree.delete(repository.resolve(module + "/target")); // includes the sources of deleted messages
            }
            if (hasChanged || Files.exists(repository.resolve(module + PATCH_DIRECTORY))) {
                selected.add(module);
            }
            deleteTruncatedJars(repository.resolve(module + "/target"));
        }
        return selected;
    }

    private int patch(List<String> selected, Set<String> changedPackages) throws IOException, InterruptedException {
        List<Path> relocated = new ArrayList<>();
        for (String module : selected) {
            Path directory = repository.resolve(module + PATCH_DIRECTORY);
            relocated.add(Files.createDirectories(directory).resolve("relocated.jar"));
        }
        if (!selected.isEmpty() && !maven.build(selected)) {
            return MAVEN_FAILED;
        }
        Map<String, JarPatch> patches = new HashMap<>();
        Set<String> unpatched = new HashSet<>(changedPackages);
        for (String jar : BuildRecord.JARS) {
            JarPatch patch = new JarPatch(previous.resolve(jar), relocated);
            unpatched.removeIf(patch::replaces);
            patches.put(jar, patch);
        }
        if (!unpatched.isEmpty()) {
            return NEEDS_BUILD; // only the POMs define which jar contains a new package
        }
        for (JarPatch patch : patches.values()) {
            if (!selected.equals(modules) && patch.changesApi()) {
                return patch(modules, changedPackages);
            }
        }
        for (Map.Entry<String, JarPatch> patch : patches.entrySet()) {
            patch.getValue().writeTo(repository.resolve(BuildRecord.OUTPUT + patch.getKey()));
        }
        return CURRENT;
    }

    private static boolean hasSplitPackage(Collection<String> inputs) {
        return modulesByPackage(inputs).values().stream().anyMatch(owners -> owners.size() > 1);
    }

    private static Map<String, Set<String>> modulesByPackage(Collection<String> inputs) {
        Map<String, Set<String>> owners = new HashMap<>();
        for (String input : inputs) {
            Matcher source = PATCHABLE.matcher(input);
            if (source.matches()) {
                owners.computeIfAbsent(source.group("package"), _ -> new HashSet<>())
                        .add(source.group("module"));
            }
        }
        return owners;
    }

    /** Maven would consider the jar of an interrupted build up to date. */
    private static void deleteTruncatedJars(Path target) throws IOException {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(Files.createDirectories(target), "*.jar")) {
            for (Path jar : jars) {
                try {
                    new ZipFile(jar.toFile()).close();
                } catch (ZipException truncated) {
                    Files.delete(jar);
                }
            }
        }
    }
}
