package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SolutionMergeTest {
    private static final String OWN = """
            package a;

            import java.util.BitSet;
            import old.Gone;

            class A {
                static final int BITS = 8;
                Gone obsolete;

                int size() {
                    // exercise week1/size
                    return helper();
                    // exercise ends
                }

                private int helper() {
                    return new BitSet(BITS).size();
                }
            }
            """;

    private static final String NEWER = """
            package a;

            class A {
                record Added(int number) {}

                int size() {
                    // exercise week1/size
                    throw new UnsupportedOperationException();
                    // exercise ends
                }
            }
            """;

    @Test
    void solutionIsCarriedOverWithTheHelpersAndImportsThatItUses(@TempDir Path directory) throws IOException {
        String merged = SolutionMerge.of(Week.WEEK1, OWN, NEWER).orElseThrow();

        assertThat(merged).contains("return helper();", "record Added").doesNotContain("Gone");
        Path file = Files.writeString(directory.resolve("A.java"), merged);
        assertThat(Compilation.compile(List.of(file), List.of(), directory, directory))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"// exercise ends", "// exercise.*"})
    void fileWithMissingMarkersIsNotMerged(String markers) throws IOException {
        assertThat(SolutionMerge.of(Week.WEEK1, OWN.replaceAll(markers, ""), NEWER))
                .isEmpty();
    }
}
