package kvstore.course.learn;

import static kvstore.course.learn.Student.commit;
import static kvstore.course.learn.Student.git;
import static kvstore.course.learn.Week.WEEK7;
import static kvstore.course.learn.Week.WEEK8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.cli.terminal.AtomicFile;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that ordinary use of Git undoes neither the student's work nor an update. */
@LongTest
class GitWorkflowTest {
    private static final String LEADER = "raft/Leader";

    private final Path clone;
    private final Student student;

    GitWorkflowTest(@TempDir Path clone) throws IOException {
        this.clone = clone;
        student = new Student(clone);
        git(clone, "init");
        Files.copy(StarterHarness.root().resolve("learn/.gitignore"), clone.resolve(".gitignore"));
        commit(clone);
        student.solve(WEEK7, WEEK8);
        commit(clone);
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore *Leader.java", "restore *.base-updates", "stash", "stash -u", "reset --hard"})
    void fixOfWeek7ReturnsToWeek8(String command) throws IOException {
        student.prepend(WEEK7, LEADER, "old-terms", "// my fix");
        commit(clone);
        update();

        git(clone, command.split(" "));
        update();

        assertThat(student.source(WEEK8, LEADER)).content().containsOnlyOnce("// my fix");
    }

    @Test
    void statusNamesAnUpdateAndWritesNothing() throws IOException {
        student.prepend(WEEK7, LEADER, "old-terms", "// my fix");
        Student.edit(student.copy(WEEK7).resolve("week7-raft/pom.xml"), "<version>", "$0old");
        Files.delete(student.source(WEEK7, "raft/Rule"));
        commit(clone);
        git(clone, "clean", "-fdx");

        assertThat(status()).contains("Note: the next check of week8 will update Leader.java.");

        assertThat(git(clone, "status", "--porcelain", "--ignored")).isEmpty();
    }

    @Test
    void weekThatTheCommitLacksIsNotRecreatedButCanBeStarted() throws IOException {
        AtomicFile.install(student.copy(WEEK8).resolve("week7-raft/target/mine/A.class"), new byte[1]);
        git(clone, "checkout", "HEAD~");

        assertThat(status()).contains("week8   not started");
        assertThatThrownBy(this::update).hasMessageContaining("there is no working copy");
        assertThat(git(clone, "status", "--porcelain")).isEmpty();

        student.solve(WEEK8);
    }

    @Test
    void editsOfDifferentFilesMergeAndRevertWithoutConflicts() throws IOException {
        fixOnTwoBranches("raft/Follower", "append");

        git(clone, "merge", "--no-edit", "other");
        update();
        assertThat(git(clone, "status", "--porcelain")).isEmpty();
        git(clone, "revert", "--no-edit", "other");
        update();

        assertThat(student.source(WEEK8, LEADER)).content().contains("// my old-terms");
        assertThat(student.source(WEEK8, "raft/Follower")).content().doesNotContain("// my append");
    }

    @ParameterizedTest
    @ValueSource(strings = {"merge", "diff3"})
    void conflictBetweenTwoStampsIsResolvedByTheNextCommand(String style) throws IOException {
        fixOnTwoBranches(LEADER, "replicate");
        assertThatThrownBy(() -> git(clone, "-c", "merge.conflictStyle=" + style, "merge", "other"))
                .isInstanceOf(AssertionError.class);

        update();

        assertThat(Student.text(student.source(WEEK8, LEADER)))
                .isEqualTo(Student.text(student.source(WEEK7, LEADER)))
                .contains("// my old-terms", "// my replicate");
    }

    @Test
    void conflictInWeek7DoesNotReachWeek8() throws IOException {
        student.prepend(WEEK7, LEADER, "old-terms", "<<<<<<< HEAD\na();\n=======\nb();\n>>>>>>> other");

        assertThatThrownBy(this::update)
                .hasMessageContaining("Git has left a conflict at " + student.source(WEEK7, LEADER));

        assertThat(student.source(WEEK8, LEADER)).content().doesNotContain("<<<<<<<");
    }

    @Test
    void checkoutWithCrlfNeedsNoUpdate() throws IOException {
        fix(LEADER, "old-terms");
        git(clone, "config", "core.autocrlf", "true");
        git(clone, "rm", "-rq", ".");
        git(clone, "reset", "--hard");

        update();

        assertThat(git(clone, "status", "--porcelain")).isEmpty();
    }

    private void fixOnTwoBranches(String name, String task) throws IOException {
        git(clone, "checkout", "-b", "other");
        fix(name, task);
        git(clone, "checkout", "-");
        fix(LEADER, "old-terms");
    }

    private void fix(String name, String task) throws IOException {
        student.prepend(WEEK7, name, task, "// my " + task);
        WorkingCopy copy = update();
        copy.passRecord().write(copy.passRecord().fingerprint(), true);
        commit(clone);
    }

    private WorkingCopy update() throws IOException {
        return CopyUpdate.open(Exercises.of(WEEK8, StarterHarness.root()), student.copy(WEEK8), note -> {});
    }

    private List<String> status() throws IOException {
        return CourseStatus.of(StarterHarness.root(), clone);
    }
}
