package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignaturesUpdateTest {
    private final Exercises exercises;

    SignaturesUpdateTest() throws IOException {
        exercises = Exercises.of(Week.WEEK5, StarterHarness.root());
    }

    @Test
    void uneditedReadmeOfVersion04DoesNotConflict(@TempDir Path copy) throws IOException {
        new Starter(exercises, exercises.root(), true).writeTo(copy);
        Path readme = copy.resolve(Baseline.README);
        String current = Files.readString(readme);
        Baseline release = Baseline.ofRelease(Week.WEEK5);
        Files.delete(copy.resolve(Baseline.FILE));
        Files.write(copy.resolve(Checksums.FILE), Checksums.of(release).toBytes());
        String old = requireNonNull(release.files().get(Baseline.README));
        Files.writeString(readme, Readme.withSignatures(Week.WEEK5, old), ISO_8859_1);
        assertThat(Files.readString(readme)).contains("only the signatures");

        CopyUpdate.open(exercises, copy, note -> {});

        assertThat(Student.text(readme)).isEqualTo(current);
    }

    @Test
    void changedSignatureKeepsTheStudentsBody() throws IOException {
        String stub = "throw new UnsupportedOperationException(\"method Ring.owner is not done yet\");";
        String base = "class Ring {\n    int owner() {\n        " + stub + "\n    }\n}\n";
        String own = base.replace(stub, "if (empty) {\n            return 0;\n        }\n        return 1;");

        assertThat(new SourceMerge(exercises).of("Ring.java", base, own, base.replace("int ", "public int ")))
                .isEqualTo(own.replace("int ", "public int "));
    }
}
