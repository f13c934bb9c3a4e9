package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import kvstore.cli.terminal.AtomicFile;

/**
 * The classes of a week's module that a copy has no source of, such as the simulator, for Maven and editors. The
 * module's own jar would also offer our solutions in an editor's class search.
 */
final class SupportJar {
    /** The path in a copy. */
    static final String FILE = "target/support.jar";

    /** Identifies the class files that the jar was made from. */
    private static final String STAMP = "target/support.stamp";

    private SupportJar() {}

    /** Writes the jar, if the copy's POM uses it and it is outdated. */
    static void update(Week week, WorkingCopy copy) throws IOException {
        if (!copy.files().read(week.pom()).contains(FILE)) {
            return;
        }
        Path classes = copy.root().resolve(week.module()).resolve(ClassPath.CLASSES);
        Path sources = copy.module().resolve(ExportSources.MAIN);
        List<String> names = Exercises.sources(classes, "").stream()
                .filter(name -> !Files.exists(sources.resolve(name.replaceFirst("(\\$.*)?\\.class$", ".java"))))
                .toList();
        StringBuilder inputs = new StringBuilder();
        for (String name : names) {
            inputs.append(name)
                    .append(Files.getLastModifiedTime(classes.resolve(name)).toMillis());
        }
        String stamp = UUID.nameUUIDFromBytes(inputs.toString().getBytes(UTF_8)).toString();
        if (!copy.files().exists(FILE) || !copy.files().read(STAMP).equals(stamp)) {
            AtomicFile.install(copy.file(FILE), jar(classes, names));
            AtomicFile.install(copy.file(STAMP), stamp.getBytes(UTF_8));
        }
    }

    private static byte[] jar(Path classes, List<String> names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : names) {
                ZipEntry entry = new ZipEntry(name);
                entry.setTime(Files.getLastModifiedTime(classes.resolve(name)).toMillis());
                zip.putNextEntry(entry);
                Files.copy(classes.resolve(name), zip);
            }
        }
        return bytes.toByteArray();
    }
}
