package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class SourceMergeTest {
    private static final String BASE = """
            package a;

            import java.util.List;
            import java.util.Set;

            class A {
                List<String> given;

                int size() {
                    // exercise week5/simple-ring
                    return Set.of().size();
                    // exercise ends
                }
            }
            """;
    private static final String SOLUTION = "return Set.of().size();";
    private static final String SET = "import java.util.Set;\n";
    private static final String SOLVED = BASE.replace(SOLUTION, "return 1;");

    private final SourceMerge merge;

    SourceMergeTest() throws IOException {
        merge = new SourceMerge(Exercises.of(Week.WEEK5, StarterHarness.root()));
    }

    @Test
    void ownSolutionIsKeptWhenOursChanges() throws IOException {
        assertThat(merge(SOLVED, BASE.replace(SOLUTION, "return 2;"))).isEqualTo(SOLVED);
    }

    @Test
    void solutionWithoutMarkersIsKeptWhenOursChanges() throws IOException {
        String unmarked = SOLVED.replaceAll(" *// exercise .*\n", "");

        assertThat(merge(unmarked, BASE.replace(SOLUTION, "return 2;"))).isEqualTo(unmarked);
    }

    @Test
    void insertedReferenceSolutionFollowsOurs() throws IOException {
        assertThat(merge(BASE, SOLVED)).isEqualTo(SOLVED);
    }

    @Test
    void brokenProgramFollowsOursUntilTheStudentEditsIt() throws IOException {
        Exercises week7 = Exercises.of(Week.WEEK7, StarterHarness.root());
        String name = week7.files(week7.named("debug-node")).getFirst();
        String newer = new String(week7.text(name, Set.of()), UTF_8);
        String broken = new String(week7.text(name, Set.of("debug-node")), UTF_8);
        UnaryOperator<String> older = source -> source.replace("onTick", "tick");
        String edited = older.apply(broken).replace("ticksLeft--;", "ticksLeft -= 1;");
        SourceMerge update = new SourceMerge(week7);

        assertThat(update.of(name, older.apply(newer), older.apply(broken), newer))
                .isEqualTo(broken);
        assertThat(update.of(name, older.apply(newer), edited, newer)).isEqualTo(edited);
    }

    @Test
    void newExerciseArrivesAsAStub() throws IOException {
        String before = BASE.replaceFirst("(?s)    int size.*?}\n", "");

        assertThat(merge.of("A.java", before, before, BASE))
                .contains(Task.NOT_DONE)
                .doesNotContain(SOLUTION);
    }

    @Test
    void givenCodeThatBecomesAnExerciseStays() throws IOException {
        String before = BASE.replaceAll(" *// exercise.*\n", "");

        assertThat(merge.of("A.java", before, before, BASE)).isEqualTo(BASE);
        assertThat(merge.extended()).containsExactly("simple-ring");
    }

    @Test
    void ourChangesGetTheStudentsTabsAndCrlf() throws IOException {
        String own = SOLVED.replace("    ", "\t").replace("\n", "\r\n");

        assertThat(merge(own, BASE.replace("given", "renamed"))).isEqualTo(own.replace("given", "renamed"));
    }

    @Test
    void anotherIndentationWidthDoesNotConflict() throws IOException {
        String own = SOLVED.replace("    ", "  ");

        assertThat(merge(own, BASE.replace("given", "renamed")))
                .isEqualToIgnoringWhitespace(own.replace("given", "renamed"))
                .contains("\n  int size");
    }

    @Test
    void optimisedImportsGainOnlyWhatTheNewCodeNeeds() throws IOException {
        String own = SOLVED.replace(SET, "").replace("util.List", "util.*");
        String newer = BASE.replace(SET, SET + "import java.io.File;\n").replace("String", "File");

        assertThat(merge(own, newer))
                .isEqualTo(own.replace("*;", "*;\nimport java.io.File;").replace("String", "File"));
    }

    @Test
    void importThatWeRemoveStaysIfTheStudentUsesIt() throws IOException {
        String own = BASE.replace("of()", "of(1)");

        assertThat(merge(own, SOLVED.replace(SET, ""))).isEqualTo(own);
    }

    @Test
    void importFollowsAMovedClass() throws IOException {
        String own = SOLVED.replace(SET, "");

        assertThat(merge(own, BASE.replace("java.util.List", "b.List")))
                .contains("import b.List;")
                .doesNotContain("java.util");
    }

    @Test
    void methodsThatBothSidesAppendAreKeptOnce() throws IOException {
        String mine = "\n\n    void mine() {\n    }\n}";
        String newer = BASE.replace("\n}", mine.replace("mine", "ours"));

        String merged = merge(BASE.replace("\n}", mine), newer);

        assertThat(merged).isEqualTo(newer.replace("\n}", mine));
        assertThat(merge(merged, newer)).isEqualTo(merged);
    }

    private String merge(String own, String newer) throws IOException {
        return merge.of("A.java", BASE, own, newer);
    }
}
