package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Restores the working copies that version 0.7.0 made with {@code learn start} and {@code learn solution --put}. All main
 * paths are solved, and the deeper tracks of weeks 1 and 6.
 *
 * <p>The recording omits what the release's commit has: it holds only the text that follows the released version of a
 * source, and no {@link Baseline}.
 */
final class Version07 {
    private static final String COMMIT = "c1cfe453";

    private Version07() {}

    static void restore(Week week, Student student) throws IOException {
        Path archive = Files.createDirectories(student.directory()).resolve("release.zip");
        Student.git(StarterHarness.root(), "archive", "--output=" + archive, COMMIT, week.module());
        Map<String, String> released = entries(Files.newInputStream(archive), "");
        Files.delete(archive);
        Map<String, String> recorded = entries(new GZIPInputStream(WeekFile.open("copies-0.7.0.zip.gz")), week + "/");
        CopyFiles files = new CopyFiles(student.copy(week), false, () -> {});
        for (Map.Entry<String, String> file : recorded.entrySet()) {
            String name = file.getKey();
            Files.createDirectories(student.copy(week).resolve(name).getParent());
            Files.writeString(
                    student.copy(week).resolve(name),
                    (name.contains("/src/") ? released.getOrDefault(name, "") : "") + file.getValue(),
                    ISO_8859_1);
        }
        Map<String, String> base = new TreeMap<>(Map.of(Baseline.README, files.read(Baseline.README)));
        for (String line : files.read(Checksums.FILE).lines().toList()) {
            String name = week.module() + "/" + line.split(" ", 2)[1];
            base.put(name, released.getOrDefault(name, ""));
        }
        assertThat(Checksums.of(new Baseline(base)).toBytes()).asString().isEqualTo(files.read(Checksums.FILE));
        Files.write(student.copy(week).resolve(Baseline.FILE), new Baseline(base).toBytes());
    }

    /** Adds a library to the POM, in the place where the update changes it too, and a test that needs the library. */
    static void addOwnTest(Week week, Student student) throws IOException {
        Student.edit(student.copy(week).resolve(week.pom()), "\n  </dependencies>", """

                    <!-- my library -->
                    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
                  </dependencies>\
                """);
        Path test = student.copy(week).resolve(week.module() + "/src/test/java/mine/MyLibraryTest.java");
        Files.createDirectories(test.getParent());
        Files.writeString(test, """
                package mine;

                class MyLibraryTest {
                    @org.junit.jupiter.api.Test
                    void libraryAndProductionEngineAreThere() throws Exception {
                        Class.forName("com.google.gson.Gson");
                        Class.forName("kvstore." + "map.MapEngine");
                    }
                }
                """);
    }

    static Map<String, String> entries(InputStream archive, String directory) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(archive)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().startsWith(directory) && !entry.isDirectory()) {
                    files.put(
                            entry.getName().substring(directory.length()), new String(zip.readAllBytes(), ISO_8859_1));
                }
            }
        }
        return files;
    }
}
