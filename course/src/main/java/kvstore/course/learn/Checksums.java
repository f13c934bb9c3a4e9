package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;

/**
 * The checksums of the reference files that a working copy is based on. They distinguish changes of the repository from
 * changes by the student.
 *
 * @param byFile keyed by the path relative to the module
 */
record Checksums(Map<String, String> byFile) {
    static final String FILE = ".checksums";
    static final String POM = "pom.xml";

    static Checksums ofReference(Exercises exercises) throws IOException {
        Path module = exercises.root().resolve(exercises.week().module());
        Map<String, String> sums = new TreeMap<>();
        for (String file : exercises.copiedFiles()) {
            sums.put(file, of(Files.readAllBytes(module.resolve(file))));
        }
        sums.put(
                POM,
                of(MavenFiles.withoutVersion(Files.readString(module.resolve(POM)))
                        .getBytes(UTF_8)));
        return new Checksums(sums);
    }

    /** Reads a copy's checksums. Version 0.2 recorded none, so its checksums are a resource. */
    static Checksums ofCopy(WorkingCopy copy, Week week) throws IOException {
        Path file = copy.file(FILE);
        String text =
                Files.exists(file) ? Files.readString(file) : WeekFile.text("version-0.2/" + week.module() + FILE);
        Map<String, String> sums = new TreeMap<>();
        for (String line : text.lines().toList()) {
            String[] words = line.split(" ", 2);
            if (words.length != 2) {
                throw new IOException(file + " is corrupt; delete it, and the next check restores it");
            }
            sums.put(words[1], words[0]);
        }
        return new Checksums(sums);
    }

    static String of(byte[] contents) {
        CRC32 checksum = new CRC32();
        checksum.update(contents);
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    boolean matches(String file, String checksum) {
        return checksum.equals(byFile.get(file));
    }

    void writeTo(Path directory) throws IOException {
        Files.write(
                directory.resolve(FILE),
                byFile.entrySet().stream()
                        .map(file -> file.getValue() + " " + file.getKey())
                        .toList());
    }
}
