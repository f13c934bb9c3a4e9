package kvstore.cli.launch;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** Replaces whole packages of a jar with those of rebuilt modules. Packages that the jar lacks are not added. */
final class JarPatch {
    private static final Pattern LOCAL_CLASS = Pattern.compile("\\$[0-9]");

    private final Path jar;
    private final Map<String, byte[]> before;
    private final Map<String, byte[]> after;
    private final Set<String> packages;
    private final Set<String> changed = new TreeSet<>();

    /** @param modules the jars of the rebuilt modules, with references to libraries already relocated */
    JarPatch(Path jar, List<Path> modules) throws IOException {
        this.jar = jar;
        after = read(modules, name -> name.startsWith("kvstore/"));
        before = read(List.of(jar), packagesOf(after)::contains);
        packages = packagesOf(before);
        after.keySet().removeIf(name -> !packages.contains(packageOf(name)));
        changed.addAll(before.keySet());
        changed.addAll(after.keySet());
        changed.removeIf(name -> Arrays.equals(before.get(name), after.get(name)));
    }

    /** @param directory a package in the form {@code kvstore/lsm/} */
    boolean replaces(String directory) {
        return packages.contains(directory);
    }

    /** Returns whether a signature or constant that other packages can use was added, changed or removed. */
    boolean changesApi() throws IOException {
        for (String name : changed) {
            if (name.endsWith(".class")
                    && !LOCAL_CLASS.matcher(name).find()
                    && !api(before.get(name)).equals(api(after.get(name)))) {
                return true;
            }
        }
        return false;
    }

    /** Writes a patched copy of the jar. Unchanged entries are not compressed again. */
    void writeTo(Path target) throws IOException {
        Path temporary = Path.of(target + ".new");
        Files.copy(jar, temporary, StandardCopyOption.REPLACE_EXISTING);
        try (FileSystem zip = FileSystems.newFileSystem(temporary)) {
            for (String name : changed) {
                byte[] content = after.get(name);
                if (content == null) {
                    Files.delete(zip.getPath(name));
                } else {
                    Files.write(zip.getPath(name), content);
                }
            }
        }
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    }

    private static String api(byte @Nullable [] classFile) throws IOException {
        if (classFile == null) {
            return "";
        }
        ToolProvider javap = ToolProvider.findFirst("javap").orElseThrow(() -> new IOException("this JDK lacks javap"));
        StringWriter text = new StringWriter();
        Path file = Files.createTempFile("kv", ".class");
        try (PrintWriter out = new PrintWriter(text)) {
            Files.write(file, classFile);
            if (javap.run(out, out, "-protected", "-constants", file.toString()) != 0) {
                throw new IOException("javap failed: " + text);
            }
        } finally {
            Files.delete(file);
        }
        // The members of a non-public class are accessible only through a public subclass.
        return text.toString().contains("\nfinal class ") ? "" : text.toString();
    }

    private static Map<String, byte[]> read(List<Path> jars, Predicate<String> packages) throws IOException {
        Map<String, byte[]> entries = new TreeMap<>();
        for (Path jar : jars) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    if (!entry.isDirectory() && packages.test(packageOf(entry.getName()))) {
                        try (InputStream in = zip.getInputStream(entry)) {
                            entries.put(entry.getName(), in.readAllBytes());
                        }
                    }
                }
            }
        }
        return entries;
    }

    private static Set<String> packagesOf(Map<String, byte[]> entries) {
        return entries.keySet().stream().map(JarPatch::packageOf).collect(Collectors.toSet());
    }

    private static String packageOf(String entry) {
        return entry.substring(0, entry.lastIndexOf('/') + 1);
    }
}
