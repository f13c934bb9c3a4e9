package kvstore.course.learn.command;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.cli.terminal.HomePath;
import kvstore.course.learn.DefaultLocation;
import kvstore.course.learn.Week;
import kvstore.lab.bugs.SourceTree;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that select a week and its working copy. */
public final class WeekArguments {
    static final String INTO = "Where the working copy is. Default: learn/WEEK in the repository.";

    @Parameters(
            index = "0",
            paramLabel = "WEEK",
            completionCandidates = LearnCommand.Weeks.class,
            description = "Which exercises: ${COMPLETION-CANDIDATES}.")
    String name = "";

    @Option(names = "--into", paramLabel = "DIR", converter = HomePath.class, description = INTO)
    @Nullable
    String into;

    Week week() {
        return Week.named(name);
    }

    Path directory() throws IOException {
        String given = into;
        if (given == null) {
            return DefaultLocation.of(week(), Path.of(""), root());
        }
        if (given.isEmpty()) {
            throw new IllegalArgumentException(
                    "--into needs the name of a directory, such as learn/" + (name.isEmpty() ? Week.WEEK1 : name));
        }
        return Path.of(given);
    }

    /** Returns the command-line arguments that select this working copy and a task ({@code null} for all tasks). */
    String words(@Nullable String task) {
        return week() + (task == null ? "" : " " + task) + (into == null ? "" : " --into '" + into + "'");
    }

    /** The repository that the program was built from. */
    public static Path root() throws IOException {
        return SourceTree.find().root().toRealPath();
    }
}
