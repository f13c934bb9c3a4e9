package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Creates and edits the working copies of a student in one directory. */
record Student(Path directory) {
    Path copy(Week week) {
        return directory.resolve(week.toString());
    }

    /** Starts weeks, and inserts the reference solutions of their main paths. */
    void solve(Week... weeks) throws IOException {
        for (Week week : weeks) {
            Exercises exercises = Exercises.of(week, StarterHarness.root());
            Learning.of(week, exercises.root()).start(copy(week));
            WorkingCopy copy = WorkingCopy.in(copy(week), week, exercises.root());
            for (Task task : exercises.tasks(Track.MAIN)) {
                new SolutionInserter(exercises, copy).of(task);
            }
        }
    }

    /** Returns the source of a class, such as {@code raft/Leader}. */
    Path source(Week week, String name) {
        return copy(week).resolve(week.module() + "/src/main/java/kvstore/" + name + ".java");
    }

    /** Inserts code at the beginning of a task's first region in a class. */
    void prepend(Week week, String name, String task, String code) throws IOException {
        String marker = "// exercise " + week + "/" + task + "\n";
        edit(source(week, name), marker, marker + code + "\n");
    }

    /** Returns the text of a file without the line that names its merge base. */
    static String text(Path file) throws IOException {
        return BaseStamp.strip(Files.readString(file));
    }

    /** Runs Git, which must succeed, and returns its output. */
    static String git(Path clone, String... arguments) throws IOException {
        ProcessBuilder git = new ProcessBuilder("git");
        for (String setting :
                List.of("user.name=test", "user.email=test@example.invalid", "commit.gpgsign=false", "gc.auto=0")) {
            git.command().addAll(List.of("-c", setting));
        }
        git.command().addAll(List.of(arguments));
        return ExportedStore.run(git, clone);
    }

    static void commit(Path clone) throws IOException {
        git(clone, "add", "-A");
        git(clone, "commit", "-qm", "work");
    }

    /** Replaces the first match of a regular expression. */
    static void edit(Path file, String pattern, String replacement) throws IOException {
        assertThat(file).content().containsPattern(pattern);
        Files.writeString(file, Files.readString(file).replaceFirst(pattern, replacement));
    }
}
