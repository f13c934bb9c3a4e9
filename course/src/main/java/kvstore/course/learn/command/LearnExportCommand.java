package kvstore.course.learn.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Version;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.learn.DefaultLocation;
import kvstore.course.learn.Export;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv learn export DIR}. */
@Command(
        name = "export",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Writes your store as a Maven project that does not need this repository.")
@Uses({})
final class LearnExportCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "DIR", description = "A new or empty directory.")
    String directory = "";

    @Option(
            names = "--from",
            paramLabel = "DIR",
            description = "The directory that contains week1, week2 and so on. Default: learn in the repository.")
    @Nullable
    Path parent;

    LearnExportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        if (directory.isEmpty()) {
            throw new IllegalArgumentException("export needs the name of a directory, such as ../my-store");
        }
        Path root = WeekArguments.root();
        Path copies = parent == null ? DefaultLocation.parent(Path.of(""), root) : parent;
        Consumer<String> notes = note -> context.environment().err().println(Escaping.visible(note));
        new LearnDisplay(context).report(Export.write(root, copies, Path.of(directory), notes));
        return ExitStatus.DONE;
    }
}
