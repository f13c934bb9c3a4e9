package kvstore.course.learn.command;

import java.nio.file.Path;
import java.util.List;
import kvstore.cli.command.CommandContext;
import kvstore.course.learn.Week;
import picocli.CommandLine.Parameters;

/** The arguments that select processes of a week. */
final class ProcessArguments {
    @Parameters(index = "0", paramLabel = "WEEK", description = "One of week4 to week10, or week12.")
    String name = "";

    @Parameters(index = "1..*", paramLabel = "NAME", description = "Only these processes.")
    List<String> processes = List.of();

    Week week() {
        Week week = Week.named(name);
        if (!week.hasProcesses()) {
            throw new IllegalArgumentException(
                    "only weeks 4 to 10 and 12 have processes; use 'kv --mine' in weeks 1 to 3, and 'kv cluster' in week 11");
        }
        return week;
    }

    Path directory(CommandContext context) {
        return directory(context, week());
    }

    static Path directory(CommandContext context, Week week) {
        String data = context.flags().data;
        return data == null ? Path.of("run", week.toString()) : Path.of(data);
    }
}
