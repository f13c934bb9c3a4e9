package kvstore.build.notices;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Finds the libraries of {@code kv.jar}: the dependencies that Maven resolved, and the artifacts that are shaded into
 * those.
 */
final class Libraries {
    /** A line of {@code dependency:list} with absolute file names. The name of a Java module may follow. */
    private static final Pattern DEPENDENCY = Pattern.compile("\\s*([^:\\s]+:[^:]+):jar:([0-9][^:]*):(.+\\.jar).*");

    private static final Pattern POM_PROPERTIES = Pattern.compile("META-INF/maven/([^/]+)/([^/]+)/pom\\.properties");
    private static final Pattern POM_VERSION = Pattern.compile("(?m)^version=(\\S+)");

    /** An artifact in {@code META-INF/DEPENDENCIES}, which Apache projects generate. */
    private static final Pattern DECLARED = Pattern.compile("([\\w.-]+:[\\w.-]+):(?:jar|bundle):([0-9][\\w.-]*)");

    private Libraries() {}

    /** Returns the libraries sorted by their coordinates. */
    static List<Library> read(Path dependencyList, Catalog catalog) throws IOException {
        List<Library> libraries = new ArrayList<>();
        for (String line : Files.readAllLines(dependencyList)) {
            Matcher dependency = DEPENDENCY.matcher(line);
            if (dependency.matches()) {
                String name = dependency.group(1);
                try (ZipFile jar = new ZipFile(dependency.group(3))) {
                    libraries.add(new Library(
                            name,
                            dependency.group(2),
                            Optional.empty(),
                            texts(jar, "([\\w-]+-)?LICEN[SC]E"),
                            texts(jar, "NOTICE")));
                    libraries.addAll(shadedInto(name, jar, catalog));
                }
            } else if (line.contains(":") && !line.endsWith(":")) {
                throw new IllegalStateException("cannot parse this line of " + dependencyList + ": " + line);
            }
        }
        libraries.sort(Comparator.comparing(Library::coordinates));
        return libraries;
    }

    private static List<Library> shadedInto(String host, ZipFile jar, Catalog catalog) throws IOException {
        Map<String, String> versions = versionsFromPoms(jar);
        versions.remove(host);
        List<String> names = catalog.shaded().get(host);
        if (names == null) {
            if (!versions.isEmpty()) {
                throw Catalog.incomplete(
                        host + " contains " + versions.keySet() + "; list those that reach kv.jar under \"shaded\"");
            }
            return List.of();
        }
        for (String text :
                texts(jar, "DEPENDENCIES")) { // artifacts that were not built with Maven have no pom.properties
            DECLARED.matcher(text).results().forEach(found -> versions.putIfAbsent(found.group(1), found.group(2)));
        }
        List<Library> libraries = new ArrayList<>();
        for (String name : names) {
            String version = versions.get(name);
            if (version == null) {
                throw Catalog.incomplete(host + " does not contain " + name + "; remove it from \"shaded\"");
            }
            libraries.add(new Library(name, version, Optional.of(host), List.of(), List.of()));
        }
        return List.copyOf(libraries);
    }

    private static Map<String, String> versionsFromPoms(ZipFile jar) throws IOException {
        Map<String, String> versions = new TreeMap<>();
        for (ZipEntry entry : entries(jar, POM_PROPERTIES)) {
            String name = POM_PROPERTIES.matcher(entry.getName()).replaceFirst("$1:$2");
            POM_VERSION.matcher(text(jar, entry)).results().forEach(version -> versions.put(name, version.group(1)));
        }
        return versions;
    }

    /** Returns the files at the top of the jar or of {@code META-INF} whose name, without an extension, matches. */
    private static List<String> texts(ZipFile jar, String name) throws IOException {
        List<String> texts = new ArrayList<>();
        for (ZipEntry entry : entries(jar, Pattern.compile("(?i)(META-INF/)?" + name + "(\\.txt|\\.md)?"))) {
            texts.add(text(jar, entry));
        }
        return texts;
    }

    private static List<? extends ZipEntry> entries(ZipFile jar, Pattern name) {
        return jar.stream()
                .filter(entry -> name.matcher(entry.getName()).matches())
                .toList();
    }

    private static String text(ZipFile jar, ZipEntry entry) throws IOException {
        try (InputStream in = jar.getInputStream(entry)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
