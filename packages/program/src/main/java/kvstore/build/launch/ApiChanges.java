package kvstore.build.launch;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Compile avoidance: javac copies constants and signatures into the classes that use them, but no method bodies. */
final class ApiChanges {
    private static final Pattern LOCAL_CLASS = Pattern.compile("\\$\\d");

    private ApiChanges() {}

    /**
     * Compares two builds of the program, and returns whether modules that were not edited must be compiled again.
     *
     * @param edited the class directories of the edited modules
     */
    static boolean affectOtherModules(Path before, Path after, List<Path> edited) throws IOException {
        Predicate<String> isEdited = name -> edited.stream().anyMatch(classes -> Files.exists(classes.resolve(name)));
        try (ZipFile old = new ZipFile(before.toFile());
                ZipFile now = new ZipFile(after.toFile())) {
            List<String> classes = classes(now).toList();
            Set<String> names = new HashSet<>(classes);
            classes(old).forEach(names::add);
            for (String name : names) {
                if (checksum(old, name) == checksum(now, name)) {
                    continue;
                }
                if (now.getEntry(name) != null && !isEdited.test(name)) {
                    return true; // another Maven run has compiled it, perhaps against other sources
                }
                String directory = directoryOf(name);
                boolean isSplit = classes.stream()
                        .anyMatch(other -> directoryOf(other).equals(directory) && !isEdited.test(other));
                if (!api(old, name, isSplit).equals(api(now, name, isSplit))) {
                    return true;
                }
            }
            return false;
        }
    }

    private static Stream<String> classes(ZipFile jar) {
        return jar.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".class"));
    }

    private static long checksum(ZipFile jar, String name) {
        ZipEntry entry = jar.getEntry(name);
        return entry == null ? -1 : entry.getCrc();
    }

    private static String directoryOf(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }

    /** @param isSplit whether another module has classes in the package, and so can use package-private members */
    private static String api(ZipFile jar, String name, boolean isSplit) throws IOException {
        ZipEntry entry = jar.getEntry(name);
        if (entry == null || LOCAL_CLASS.matcher(name).find()) {
            return "";
        }
        ToolProvider javap = ToolProvider.findFirst("javap").orElseThrow(() -> new IOException("this JDK lacks javap"));
        StringWriter text = new StringWriter();
        Path file = Files.createTempFile("kv", ".class");
        try (PrintWriter out = new PrintWriter(text)) {
            Files.write(file, MergedJar.read(jar, entry));
            if (javap.run(out, out, isSplit ? "-package" : "-protected", "-constants", file.toString()) != 0) {
                throw new IOException("javap failed: " + text);
            }
        } finally {
            Files.delete(file);
        }
        // Other packages can reach the members of a non-public class only through a public subclass.
        return !isSplit && text.toString().contains("\nfinal class ") ? "" : text.toString();
    }
}
