package kvstore.course.gym.command;

import static kvstore.cli.command.FlagGroup.DATA;
import static kvstore.cli.command.FlagGroup.MINE;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import kvstore.bench.report.ShellWords;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ShutdownHook;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.command.Uses.Rejected;
import kvstore.cli.command.Version;
import kvstore.cli.process.PathLookup;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.gym.Failure;
import kvstore.course.gym.SeededRandom;
import kvstore.course.gym.SentMessage;
import kvstore.course.gym.raft.RaftProgram;
import kvstore.course.gym.run.Gym;
import kvstore.course.gym.run.RunDirectory;
import kvstore.course.gym.run.Setup;
import kvstore.course.gym.workload.Workloads;
import kvstore.course.launch.Program;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kv gym}. */
@Command(
        name = "gym",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Runs your own program as the nodes of a cluster, and checks its answers.",
        footer = {
            "",
            "For example: kv gym -w echo --bin ./echo.py",
            "The program speaks Maelstrom's protocol: JSON messages on standard input and output."
                    + " docs/course/gym.md describes it. Exit status 3 if the program is wrong."
        })
@Uses(
        value = MINE,
        connect = Connect.NEVER,
        rejects = @Rejected(flags = DATA, advice = "--into names the directory of its files"))
public final class GymCommand implements Callable<Integer> {
    private static final int SHOWN = 150;

    private final CommandContext context;

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Option(
            names = {"-w", "--workload"},
            paramLabel = "NAME",
            required = true,
            completionCandidates = WorkloadNames.class,
            description = "The workload to run and check: ${COMPLETION-CANDIDATES}.")
    String workload = "";

    @Option(
            names = "--bin",
            paramLabel = "PROGRAM",
            description = "The program of each node. --mine runs your Raft node of week 7 or 8 instead.")
    String program = "";

    @Mixin
    GymOptions options = new GymOptions();

    @Option(
            names = "--into",
            paramLabel = "DIR",
            description = "Directory for the messages and the nodes' files. Those of an earlier run are"
                    + " replaced. Default ${DEFAULT-VALUE}.")
    Path into = Path.of("gym");

    @Option(names = "--test-count", paramLabel = "N", description = "Run N times, each with the next seed. Default 1.")
    String runs = "1";

    @Option(names = "--log-stderr", description = "Print what the nodes have written to standard error.")
    boolean showErrors;

    @Option(
            names = {"--log-net-send", "--log-net-recv"},
            description = "No effect: messages.log always has all messages.")
    boolean[] showMessages = {}; // an array: both options may be given

    @Parameters(paramLabel = "ARGUMENTS", description = "Arguments for the program, after --.")
    List<String> arguments = List.of();

    public GymCommand(CommandContext context) {
        this.context = context;
    }

    /** For help and completion. */
    static final class WorkloadNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Workloads.names().iterator();
        }
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<String> typed = spec.root().commandLine().getParseResult().originalArgs();
        int forTheProgram = typed.contains("--") ? typed.size() - typed.indexOf("--") - 1 : 0;
        if (arguments.size() > forTheProgram) {
            throw new IllegalArgumentException("'" + arguments.get(0)
                    + "' is no option; leave it out, or write it after -- if it is for the program");
        }
        Workloads.named(workload, new SeededRandom(options.seed)); // validates the name before any file is created
        List<String> command = command();
        long count = Math.round(GymOptions.number("--test-count", runs, 1, 1_000_000));
        for (long seed = options.seed; seed < options.seed + count; seed++) {
            Setup setup = options.setup(workload, command, seed);
            try (RunDirectory directory = RunDirectory.open(into, setup.nodes())) {
                int status = run(setup, directory, typed);
                if (status != ExitStatus.DONE) {
                    return status;
                }
            }
        }
        return ExitStatus.DONE;
    }

    /** Builds the node command. Nodes run in their own directories, so a local program gets an absolute path. */
    private List<String> command() throws IOException {
        if (context.flags().mine) {
            if (!workload.equals("lin-kv") || !program.isEmpty() || !arguments.isEmpty()) {
                throw new IllegalArgumentException(
                        "--mine runs your Raft node; use it with -w lin-kv, and without --bin or its arguments");
            }
            return Program.ofOwnRaft(context.environment()).command(RaftProgram.class, "data");
        }
        if (program.isEmpty()) {
            throw new IllegalArgumentException("gym needs --bin PROGRAM, or --mine for your Raft node");
        }
        Path file = Path.of(program);
        boolean isHere = Files.isRegularFile(file);
        if (!isHere
                && (program.contains("/")
                        || !PathLookup.has(program, context.environment().variable("PATH")))) {
            throw new IllegalArgumentException("there is no program '" + program + "'; --bin takes the path of a file");
        }
        if (isHere && !Files.isExecutable(file)) {
            throw new IllegalArgumentException(
                    program + " cannot be run; make it executable: " + ShellWords.join("chmod +x", List.of(program)));
        }
        for (String argument : arguments) {
            if (Files.exists(Path.of(argument)) && !Path.of(argument).isAbsolute()) {
                context.note("kv: each node runs in a directory of its own, where there is no " + argument
                        + "; if that is a file, write \"$PWD/" + argument + "\"");
            }
        }
        return Stream.concat(Stream.of(isHere ? file.toAbsolutePath().toString() : program), arguments.stream())
                .toList();
    }

    private int run(Setup setup, RunDirectory directory, List<String> typed) throws IOException, InterruptedException {
        Gym gym = new Gym(setup, directory);
        ShutdownHook atEnd = ShutdownHook.closes(gym, context.environment().err());
        Gym.Result result;
        try {
            result = gym.run();
        } finally {
            atEnd.close();
        }
        if (atEnd.hasBegun()) {
            return ExitStatus.DONE; // Ctrl-C terminated the nodes, so their exit is not a failure
        }
        if (showErrors || (context.flags().mine && result.failure().isPresent())) {
            showErrors(setup, directory);
        }
        if (result.failure().isPresent()) {
            print(result.failure().get(), setup, directory, typed);
            return ExitStatus.DAMAGED;
        }
        context.out().println("passed: " + workload + " with " + nodes(setup) + ", seed " + setup.seed());
        for (String note : result.notes()) {
            context.out().println(note);
        }
        return ExitStatus.DONE;
    }

    private void showErrors(Setup setup, RunDirectory directory) throws IOException {
        for (String node : setup.nodes()) {
            try (BufferedReader lines = new BufferedReader(
                    new InputStreamReader(Files.newInputStream(directory.errors(node)), StandardCharsets.UTF_8))) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    context.note(node + ": " + Escaping.visible(line.replace("\t", "    ")));
                }
            }
        }
    }

    private static String nodes(Setup setup) {
        return setup.nodes().size() == 1 ? "1 node" : setup.nodes().size() + " nodes";
    }

    private void print(Failure failure, Setup setup, RunDirectory directory, List<String> typed) throws IOException {
        context.out().println("FAILED: " + failure.what());
        for (SentMessage message : failure.proof()) {
            context.out().println(shortened(Escaping.visible(message.toString())));
        }
        context.out()
                .println("all messages: " + directory.messages() + "; what the nodes wrote: "
                        + directory.errors(setup.nodes().get(0))
                        + (setup.nodes().size() == 1 ? "" : " …"))
                .println("again: " + ShellWords.join("./kv", again(typed, setup.seed())));
    }

    private static String shortened(String line) {
        return line.length() > SHOWN ? line.substring(0, SHOWN) + "…" : line;
    }

    /** Returns the typed arguments, adjusted to repeat only the run with this seed. */
    private static List<String> again(List<String> typed, long seed) {
        List<String> words = new ArrayList<>();
        for (int i = 0; i < typed.size(); i++) {
            String word = typed.get(i);
            if (word.equals("--")) {
                words.addAll(typed.subList(i, typed.size()));
                break;
            }
            if (word.equals("--seed") || word.equals("--test-count")) {
                i++;
            } else if (!word.startsWith("--seed=") && !word.startsWith("--test-count=")) {
                words.add(word);
            }
        }
        words.addAll(words.indexOf("gym") + 1, List.of("--seed", Long.toString(seed)));
        return words;
    }
}
