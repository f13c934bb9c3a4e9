package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * The given files from which a working copy was created: the merge base of each file without a {@link BaseStamp}. The
 * copy stores them, so a merge needs no Git history, and never changes them, so clones cannot conflict in them.
 *
 * @param files the {@link #read raw} texts, by their name in the copy
 */
record Baseline(Map<String, String> files) {
    static final String FILE = ".base";
    static final String README = "README.md";

    /** Returns all files that the copy in a directory could get, with the POM of a new copy. */
    static Baseline ofReference(Exercises exercises, Path directory, boolean signaturesOnly) throws IOException {
        Map<String, String> files = new TreeMap<>();
        Origins origins = exercises.origins();
        for (String name : origins.names()) {
            files.put(name, read(origins.path(name)));
        }
        files.put(exercises.week().pom(), CopyPom.of(origins, false));
        files.put(README, encode(Readme.of(exercises, directory, signaturesOnly)));
        return new Baseline(files);
    }

    /** Returns the files of version 0.4, whose copies stored only checksums. Its READMEs are named after their weeks. */
    static Baseline ofRelease(Week week) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (ZipInputStream zip =
                new ZipInputStream(new GZIPInputStream(WeekFile.open("version-0.4/" + week.module() + ".zip.gz")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(
                        entry.getName().equals(week + ".md") ? README : entry.getName(),
                        new String(zip.readAllBytes(), ISO_8859_1));
            }
        }
        return new Baseline(files);
    }

    static Baseline ofCopy(WorkingCopy copy) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (ZipFile zip = new ZipFile(copy.file(FILE).toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                byte[] contents = zip.getInputStream(entry).readAllBytes();
                if (Checksums.crc(contents) != entry.getCrc()) {
                    throw new ZipException(entry.getName());
                }
                files.put(entry.getName(), new String(contents, ISO_8859_1));
            }
        } catch (ZipException e) {
            throw corrupt(copy.shown(FILE), e);
        }
        return new Baseline(files);
    }

    static IOException corrupt(String file, Exception cause) {
        return new IOException(file + " is corrupt; restore it with Git, or else delete it", cause);
    }

    /** Returns a ZIP file without compression or current times, so that every clone produces the same bytes. */
    byte[] toBytes() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                byte[] contents = file.getValue().getBytes(ISO_8859_1);
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setMethod(ZipEntry.STORED);
                entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
                entry.setSize(contents.length);
                entry.setCrc(Checksums.crc(contents));
                zip.putNextEntry(entry);
                zip.write(contents);
            }
        }
        return bytes.toByteArray();
    }

    /** Reads a file as raw text, with one character per byte, which preserves any encoding. */
    static String read(Path file) throws IOException {
        return Files.readString(file, ISO_8859_1);
    }

    /** Converts a text to raw UTF-8. */
    static String encode(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    static String decode(String raw) {
        return new String(raw.getBytes(ISO_8859_1), UTF_8);
    }
}
