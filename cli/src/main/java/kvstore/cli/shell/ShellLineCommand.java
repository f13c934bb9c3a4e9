package kvstore.cli.shell;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Runs one line of the shell, for verbs that are no command of their own, such as {@code kv :read FILE}. */
@Command(hidden = true)
@Uses(STORE)
public final class ShellLineCommand implements Callable<Integer> {
    private static final String HELP = "--help";

    private final CommandContext context;
    private final String verb;

    @Parameters(arity = "0..*")
    List<String> words = List.of();

    private ShellLineCommand(String verb, CommandContext context) {
        this.verb = verb;
        this.context = context;
    }

    public static CommandLine with(String verb, CommandContext context) {
        return new CommandLine(new ShellLineCommand(verb, context)).setUnmatchedOptionsArePositionalParams(true);
    }

    @Override
    public Integer call() throws IOException {
        if (verb.equals(BeginVerb.NAME) && !words.contains(HELP)) {
            throw new IllegalArgumentException(
                    "a transaction cannot span several runs of kv; type it in the shell, or pipe its lines to kv");
        }
        boolean writes = verb.equals(":read");
        try (KeyValueStore store = writes ? context.open() : context.openToRead();
                PipedLines none = new PipedLines(new ByteArrayInputStream(new byte[0]))) {
            ShellOutput answers = new ShellOutput(
                    context.out(),
                    context.environment().err(),
                    context.flags().style(),
                    context.environment().terminals().out()
                            ? ShellOutput.Listener.TERMINAL
                            : ShellOutput.Listener.PROGRAM);
            String line = words.contains(HELP) ? "HELP " + verb : verb + " " + String.join(" ", words);
            ShellWords.run(
                    line,
                    new Session(
                            SessionStore.of(store),
                            context.hasRangeTombstones(),
                            context.scanIsolation(),
                            answers,
                            none));
        }
        return ExitStatus.DONE;
    }
}
