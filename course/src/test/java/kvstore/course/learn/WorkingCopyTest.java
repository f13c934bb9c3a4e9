package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.lab.bugs.SourceTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkingCopyTest {
    @Test
    void aCopyFromAnOlderReleaseGetsTheCurrentParentVersion(@TempDir Path directory) throws IOException {
        Path root = SourceTree.find().root();
        String module = Week.WEEK1.module();
        Exercises exercises = Exercises.of(Week.WEEK1, root);
        new Starter(exercises, root).writeTo(directory);
        String current = Files.readString(directory.resolve(Week.WEEK1.pom())) + "<!-- the learner's café -->";
        Path pom = directory.resolve(module).resolve("pom.xml");
        Files.writeString(pom, current.replaceFirst("<version>[^<]+", "<version>0.2.0-SNAPSHOT"));

        CopyUpdate.open(exercises, directory, note -> {});

        assertThat(Files.readString(pom)).isEqualTo(current);
    }
}
