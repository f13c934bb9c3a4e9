package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.DeflaterInputStream;
import java.util.zip.GZIPInputStream;

/**
 * Restores the working copies that versions 0.8.0 and 0.9.0 made with {@code learn start} and {@code learn solution --put}.
 *
 * <p>The recording has a directory in place of {@code .base} and of {@code .base-updates}, with a file for each version.
 * A text that begins with a source of the release has that source's path instead, between two zero bytes.
 */
enum RecordedCopies {
    /** Only the main path, solved. */
    MAIN_08("0.8.0", "07f1f14c3", "main"),

    /** Also the deeper track, and the own design. The designs of weeks 1 and 7 have lost their markers. */
    ALL_TRACKS_08("0.8.0", "07f1f14c3", "all"),

    /** The solved main path, one solution in the deeper track, and the stub of the own design. */
    ALL_TRACKS_09("0.9.0", "d253c4ba6", "all");

    private final String version;
    private final String commit;
    private final String directory;

    RecordedCopies(String version, String commit, String directory) {
        this.version = version;
        this.commit = commit;
        this.directory = directory;
    }

    void restore(Week week, Student student) throws IOException {
        Map<String, String> base = new TreeMap<>();
        StringBuilder updates = new StringBuilder();
        for (Map.Entry<String, String> file : files(week, student).entrySet()) {
            String[] path = file.getKey().split("/", 2);
            if (path[0].equals(Baseline.FILE)) {
                base.put(path[1], file.getValue());
            } else if (path[0].equals(MergeBases.FILE) && path.length == 2) {
                updates.append(path[1].replaceFirst("/", " " + compressed(file.getValue()) + " ") + "\n");
            } else {
                Path restored = student.copy(week).resolve(file.getKey());
                Files.createDirectories(restored.getParent());
                Files.writeString(restored, file.getValue(), ISO_8859_1);
            }
        }
        Files.write(student.copy(week).resolve(Baseline.FILE), new Baseline(base).toBytes());
        Files.writeString(student.copy(week).resolve(MergeBases.FILE), updates);
    }

    private Map<String, String> files(Week week, Student student) throws IOException {
        Map<String, String> files = Version07.entries(
                new GZIPInputStream(WeekFile.open("copies-" + version + ".zip.gz")), directory + "/" + week + "/");
        Path archive = Files.createDirectories(student.directory()).resolve("release.zip");
        Stream<String> modules = files.values().stream()
                .filter(text -> text.startsWith("\0"))
                .map(text -> text.substring(1, text.indexOf("/src/")))
                .distinct();
        Student.git(
                StarterHarness.root(),
                Stream.concat(Stream.of("archive", "--output=" + archive, commit), modules)
                        .toArray(String[]::new));
        Map<String, String> released = Version07.entries(Files.newInputStream(archive), "");
        files.replaceAll((_, text) -> {
            String[] parts = text.split("\0", 3);
            return text.startsWith("\0") ? released.get(parts[1]) + parts[2] : text;
        });
        return files;
    }

    private static String compressed(String text) throws IOException {
        try (InputStream in = new DeflaterInputStream(new ByteArrayInputStream(text.getBytes(ISO_8859_1)))) {
            return Base64.getEncoder().encodeToString(in.readAllBytes());
        }
    }
}
