package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the update of copies that version 0.4 has made. They have checksums, but no base text. */
class ReleasedCopyTest {
    private static final String OWN_LINE = "// my own line\n";

    private final Student student;

    ReleasedCopyTest(@TempDir Path directory) {
        student = new Student(directory);
    }

    @ParameterizedTest
    @EnumSource(Week.class)
    @LongTest
    void everyFileKeepsItsEditsAndGetsOurChanges(Week week) throws IOException {
        List<String> sources = createReleasedCopy(week);
        for (String name : sources) {
            Student.edit(student.copy(week).resolve(name), "^", OWN_LINE);
        }

        update(week);

        for (String name : sources) {
            Path ours = StarterHarness.root().resolve(name);
            String own = Files.readString(student.copy(week).resolve(name));
            assertThat(own).as(name).startsWith(OWN_LINE);
            if (Files.exists(ours) && !own.contains(Task.NOT_DONE)) {
                assertThat(own).as(name).isEqualTo(OWN_LINE + Files.readString(ours));
            }
        }
    }

    @Test
    @GateTest
    void week8KeepsItsEditsWhenWeek7HasChangedMeanwhile() throws IOException {
        createReleasedCopy(Week.WEEK7);
        createReleasedCopy(Week.WEEK8);
        Student.edit(student.copy(Week.WEEK8).resolve(".checksums"), "\\w+( .*/Leader.java)", "0$1");
        Student.edit(student.source(Week.WEEK8, "raft/Leader"), "^", OWN_LINE);
        student.prepend(Week.WEEK7, "raft/Leader", "commit", "// my commit");

        update(Week.WEEK8);

        assertThat(student.source(Week.WEEK8, "raft/Leader")).content().contains(OWN_LINE, "// my commit");
    }

    /** Writes a solved copy in the released format. Returns the names of its classes' files. */
    private List<String> createReleasedCopy(Week week) throws IOException {
        List<String> sources = new ArrayList<>();
        List<String> checksums = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(
                new GZIPInputStream(Week.class.getResourceAsStream("version-0.4/" + week.module() + ".zip.gz")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String name = entry.getName();
                if (name.contains("/src/")) {
                    Path file = student.copy(week).resolve(name);
                    Files.createDirectories(file.getParent());
                    Files.copy(zip, file);
                    checksums.add(HexFormat.of().toHexDigits((int) entry.getCrc()) + " " + name.split("/", 2)[1]);
                    sources.add(name);
                }
            }
        }
        Files.write(student.copy(week).resolve(".checksums"), checksums);
        return sources.stream().filter(name -> name.matches(".*/\\w+\\.java")).toList();
    }

    private void update(Week week) throws IOException {
        CopyUpdate.open(Exercises.of(week, StarterHarness.root()), student.copy(week), note -> {});
    }
}
