package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SignaturesTest {
    @Test
    void methodBodiesBecomeStubsAndDeclarationsStay() throws IOException {
        String source = """
                class Log {
                    private final int limit;

                    Log(int limit) {
                        this.limit = limit;
                    }

                    record Entry(int index) {
                        /** Returns the next index. */
                        int next() {
                            return "}".length() + index;
                        }
                    }
                }
                """;

        assertThat(strip(source))
                .isEqualTo(source.replace(
                        "return \"}\".length() + index;",
                        "throw new UnsupportedOperationException(\"method Entry.next is not done yet\");"));
    }

    @Test
    void anExerciseOfAnotherWeekKeepsItsSolution() throws IOException {
        String source = """
                class Log {
                    int size() {
                        // exercise week8/snapshot
                        return 1;
                        // exercise ends
                    }
                }
                """;

        assertThat(strip(source)).isEqualTo(source);
    }

    @ParameterizedTest
    @EnumSource(Week.class)
    @LongTest
    void theCoreClassesOfEveryWeekCompileWithoutTheirBodies(Week week, @TempDir Path directory) throws IOException {
        Path root = StarterHarness.root();
        Exercises exercises = Exercises.of(week, root);
        List<Path> sources = new ArrayList<>();
        for (String file : exercises.coreFiles()) {
            String stripped = Signatures.of(
                    Compilation.systemCompiler(),
                    week,
                    Files.readString(exercises.origins().path(file)));
            assertThat(stripped).as(file).containsPattern(Signatures.STUB).doesNotContain("// exercise " + week + "/");
            sources.add(Files.writeString(directory.resolve(Path.of(file).getFileName()), stripped));
        }
        List<Path> classPath = new ArrayList<>(StarterHarness.built(week));
        classPath.addAll(ClassPath.of(week, root));

        assertThat(Compilation.compile(sources, classPath, directory.resolve("classes"), directory))
                .isEmpty();
    }

    private static String strip(String source) throws IOException {
        return Signatures.of(Compilation.systemCompiler(), Week.WEEK7, source);
    }
}
