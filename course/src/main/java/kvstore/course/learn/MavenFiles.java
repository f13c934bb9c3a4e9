package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.base.Html;
import kvstore.cli.terminal.AtomicFile;
import org.jspecify.annotations.Nullable;

/** Generates the Maven files of a working copy. They refer to the repository's other modules by relative path. */
final class MavenFiles {
    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");
    private static final Pattern MODULE_LINE = Pattern.compile("\\s*" + MODULE.pattern());
    private static final Pattern PARENT_VERSION = Pattern.compile("(?s)<parent>.*?<version>([^<]+)</version>");
    private static final Pattern PARENT_PATH = Pattern.compile("<relativePath>([^<]+)pom.xml<");
    private static final String PARENT_ENDS = "</version>\n  </parent>\n";
    private static final String PLUGINS_BEGIN = "  <build>\n    <plugins>\n";

    /** Begins the modules that a copy may depend on. */
    private static final Pattern USABLE = Pattern.compile("integration-tests/test-support|common|week|store/");

    /** Begins a path into another module, such as that of imported protobuf files. */
    static final String SIBLING = "${project.basedir}/../";

    private MavenFiles() {}

    /** Adjusts a version of the {@link CopyPom} to locate its parent, run tests in the repository and tolerate warnings. */
    static String module(String module, String pom, Path directory, Path root) {
        Path copy = directory.resolve(module);
        String plugins = String.format(Locale.ROOT, """
                      <plugin>
                        <artifactId>maven-compiler-plugin</artifactId>
                        <configuration>
                          <failOnWarning>false</failOnWarning>
                          <compilerArgs combine.self="override"></compilerArgs>
                        </configuration>
                      </plugin>
                      <plugin>
                        <artifactId>maven-surefire-plugin</artifactId>
                        <configuration>
                          <workingDirectory>${project.basedir}/%s</workingDirectory>
                        </configuration>
                      </plugin>
                """, relative(copy, root.resolve(module)));
        String parent = "</version>\n    <relativePath>" + relative(copy, root.resolve("pom.xml"))
                + "</relativePath>\n  </parent>\n";
        return (module.equals(Week.WEEK7.module()) ? withReferenceJar(module, "simulator", pom) : pom)
                .replace(SIBLING, "${project.basedir}/" + relative(copy, root) + "/")
                .replace(PARENT_ENDS, parent)
                .replace(PLUGINS_BEGIN, PLUGINS_BEGIN + plugins)
                .transform(MavenFiles::withSupportJar);
    }

    /** The merge bases name the module's whole jar, as all copies did before they had a {@link SupportJar}. */
    private static String withSupportJar(String pom) {
        return pom.replaceFirst("(?<=<reference\\.jar>)[^<]*", Matcher.quoteReplacement(SIBLING + SupportJar.FILE));
    }

    /** Puts the module's classes that a new copy leaves out on Maven's class path, after the student's own. */
    static String withReferenceJar(String module, String artifact, String pom) {
        String jar = SIBLING + module + "/target/" + module + "-${project.version}.jar";
        return pom.replace("  </properties>\n", "    <reference.jar>" + jar + "</reference.jar>\n  </properties>\n")
                .replace("  </dependencies>\n", String.format(Locale.ROOT, """
                            <dependency>
                              <groupId>kvstore.learn</groupId>
                              <artifactId>%s</artifactId>
                              <version>1</version>
                              <scope>system</scope>
                              <systemPath>${reference.jar}</systemPath>
                            </dependency>
                          </dependencies>
                        """, artifact));
    }

    /** Updates the repository's version and location in a copy's POM, without which Maven cannot find the parent. */
    static void updateParent(String module, Path directory, Path root) throws IOException {
        Path copy = directory.resolve(module).resolve("pom.xml");
        if (!Files.exists(copy)) {
            return;
        }
        String pom = Files.readString(copy, ISO_8859_1); // preserves the other bytes, whatever their encoding
        Matcher old = PARENT_VERSION.matcher(pom);
        Matcher current =
                PARENT_VERSION.matcher(Files.readString(root.resolve(module).resolve("pom.xml")));
        String updated = old.find() && current.find()
                ? pom.substring(0, old.start(1)) + current.group(1) + pom.substring(old.end(1))
                : pom;
        Matcher location = PARENT_PATH.matcher(updated);
        if (location.find()) {
            String path = Baseline.encode(relative(directory.toRealPath().resolve(module), root.toRealPath())) + "/";
            for (String prefix : List.of("<relativePath>", "${project.basedir}/")) {
                updated = updated.replace(prefix + location.group(1), prefix + path);
            }
        }
        updated = withSupportJar(updated);
        if (!updated.equals(pom)) {
            AtomicFile.install(copy, updated.getBytes(ISO_8859_1));
        }
    }

    /** Returns a POM without its parent's version, which {@link #updateParent} maintains. */
    static String withoutVersion(String pom) {
        return PARENT_VERSION.matcher(pom).replaceFirst("");
    }

    /** Creates or repairs the aggregator and Maven's options, and keeps what the student has added to them. */
    static void writeProject(Week week, Path directory, Path root) throws IOException {
        Path pom = directory.resolve("pom.xml");
        String current = aggregator(week, directory, root);
        if (!Files.exists(pom)) {
            AtomicFile.install(pom, current.getBytes(UTF_8));
        } else {
            String old = Baseline.read(pom);
            String repaired = withModules(old, Baseline.encode(current), directory, root);
            if (!Set.copyOf(modulesIn(repaired)).equals(Set.copyOf(modulesIn(old)))) {
                AtomicFile.install(pom, repaired.getBytes(ISO_8859_1));
            }
        }
        // The parent POM skips the tests of modules that are built only as dependencies.
        List<String> options = new ArrayList<>(
                List.of("-P!static-analysis", "--projects=:" + week.module(), "--also-make", TestRun.GRADING));
        addOptions(directory, options);
        options.add("--file=../pom.xml");
        addOptions(directory.resolve(week.module()), options);
    }

    /** Gives an aggregator the modules of the current one, and keeps those of the student's own. */
    private static String withModules(String pom, String current, Path directory, Path root) throws IOException {
        Set<String> ours = new HashSet<>();
        modulesOf(root).forEach(module -> ours.add(Week.artifactOf(module)));
        String listed =
                MODULE_LINE.matcher(current).results().map(MatchResult::group).collect(Collectors.joining());
        return MODULE_LINE
                .matcher(pom)
                .replaceAll(line -> ours.contains(Week.artifactOf(line.group(1)))
                                || !Files.exists(directory.resolve(Baseline.decode(line.group(1))))
                        ? ""
                        : "$0")
                .replaceFirst("<modules>", "$0" + Matcher.quoteReplacement(listed));
    }

    private static void addOptions(Path directory, List<String> needed) throws IOException {
        Path config = Files.createDirectories(directory.resolve(".mvn")).resolve("maven.config");
        Set<String> options = new LinkedHashSet<>(Files.exists(config) ? Files.readAllLines(config) : List.of());
        if (options.addAll(needed)) {
            AtomicFile.install(config, (String.join("\n", options) + "\n").getBytes(UTF_8));
        }
    }

    /**
     * Returns the command that starts Maven in a directory: {@code mvn} if it is installed, otherwise the repository's
     * wrapper.
     *
     * @param searchPath the value of {@code PATH}
     */
    static String command(@Nullable String searchPath, Path directory, Path root) {
        boolean isInstalled = searchPath != null
                && Stream.of(searchPath.split(File.pathSeparator, -1))
                        .anyMatch(entry -> new File(entry, "mvn").isFile());
        if (isInstalled) {
            return "mvn";
        }
        return (directory.equals(root) ? Path.of(".") : directory.relativize(root))
                .resolve("mvnw")
                .toString();
    }

    static String aggregator(Week week, Path directory, Path root) throws IOException {
        List<String> modules = new ArrayList<>();
        for (String module : dependencies(week, directory, root)) {
            modules.add("    <module>" + relative(directory, root.resolve(module)) + "</module>\n");
        }
        // Version 0.7 looks for this entry without "./". After a rollback, it therefore rewrites the list.
        modules.add("    <module>./" + week.module() + "</module>\n");
        return String.format(Locale.ROOT, """
                <?xml version="1.0" encoding="UTF-8"?>
                <project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>kvstore.learn</groupId>
                  <artifactId>%s</artifactId>
                  <version>1</version>
                  <packaging>pom</packaging>

                  <!-- Yours is the last one; those before it are the repository's own. -->
                  <modules>
                %s  </modules>
                </project>
                """, week, String.join("", modules));
    }

    /** Returns the modules that a copy needs, transitively. An editor would show the solutions in any others. */
    private static List<String> dependencies(Week week, Path directory, Path root) throws IOException {
        List<String> usable = modulesOf(root).stream()
                .filter(module -> USABLE.matcher(module).lookingAt() && !module.equals(week.module()))
                .toList();
        Set<String> needed = new HashSet<>();
        Deque<Path> poms = new ArrayDeque<>(List.of(directory.resolve(week.pom())));
        while (!poms.isEmpty()) {
            Path file = poms.remove();
            String pom = Files.exists(file) ? Baseline.read(file) : "";
            for (String module : usable) {
                if (pom.contains("<artifactId>" + Week.artifactOf(module) + "<") && needed.add(module)) {
                    poms.add(root.resolve(module).resolve(Checksums.POM));
                }
            }
        }
        return usable.stream().filter(needed::contains).toList();
    }

    /** Returns whether a directory has the {@link #aggregator} of a week. */
    static boolean isProjectOf(Week week, Path directory) throws IOException {
        Path pom = directory.resolve("pom.xml");
        return Files.exists(pom) && Files.readString(pom, ISO_8859_1).contains("<artifactId>" + week + "</artifactId>");
    }

    /** The modules of the repository in reading order. */
    static List<String> modulesOf(Path root) throws IOException {
        return modulesIn(Baseline.decode(Baseline.read(root.resolve("pom.xml"))));
    }

    private static List<String> modulesIn(String pom) {
        return MODULE.matcher(pom)
                .results()
                .map((MatchResult found) -> found.group(1))
                .toList();
    }

    private static String relative(Path from, Path to) {
        return Html.escape(from.relativize(to).toString().replace(File.separatorChar, '/'));
    }
}
