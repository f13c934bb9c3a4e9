package kvstore.course.quiz;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.command.Version;
import kvstore.cli.shell.LineEditor;
import kvstore.cli.shell.LineSource;
import kvstore.cli.shell.PipedLines;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Style;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv quiz WEEK}. */
@Command(
        name = "quiz",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Asks what a store will do, then runs it and explains.",
        footer = {
            "",
            "The stores are in memory; --data is not used. Answers are read line by line, from the terminal or a "
                    + "pipe. A wrong answer does not change the exit status."
        })
@Uses(
        value = {},
        connect = Connect.NEVER)
public final class QuizCommand implements Callable<Integer> {
    private static final int SEEDS = 1_000_000;

    private final CommandContext context;

    @Parameters(
            paramLabel = "WEEK",
            completionCandidates = Weeks.class,
            description = "The week to ask about: ${COMPLETION-CANDIDATES}.")
    String week = "";

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The same seed gives the same questions. Default: random.")
    @Nullable
    Long seed;

    @Option(names = "--question", paramLabel = "N", description = "Ask only this question.")
    @Nullable
    Integer number;

    @Option(names = "--list", description = "List the topics of the questions.")
    boolean list;

    public QuizCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        Quiz quiz = Quiz.of(week);
        if (list && (number != null || seed != null)) {
            throw new IllegalArgumentException("--list asks nothing, so it goes alone");
        }
        if (number != null && (number < 1 || number > quiz.size())) {
            throw new IllegalArgumentException(
                    "the questions of " + quiz.week() + " are 1 to " + quiz.size() + ", not " + number);
        }
        long chosen = seed == null ? ThreadLocalRandom.current().nextInt(SEEDS) : seed;
        QuizSession session =
                new QuizSession(quiz, chosen, context.out(), context.flags().style() == Style.PLAIN);
        if (list) {
            session.list();
            return ExitStatus.DONE;
        }
        List<Integer> asked = number != null
                ? List.of(number)
                : IntStream.rangeClosed(1, quiz.size()).boxed().toList();
        try (LineSource answers = answers()) {
            session.ask(asked, answers);
        }
        return ExitStatus.DONE;
    }

    private LineSource answers() throws IOException {
        Environment environment = context.environment();
        boolean person = environment.terminals().in() && environment.terminals().out();
        return person ? LineEditor.forAnswers() : new PipedLines(environment.in());
    }

    /** For help and completion. */
    static final class Weeks implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Quiz.weeks().iterator();
        }
    }
}
