package kvstore.course.crashlab;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import kvstore.StorageEngine;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Engines;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Suggestion;
import kvstore.course.learn.BugTest;
import kvstore.course.learn.TestResult;
import kvstore.lab.bugs.Bug;
import kvstore.lab.bugs.BugInjector;
import kvstore.lab.bugs.BugText;
import kvstore.lab.bugs.PlantedBug;
import kvstore.lab.bugs.SourceTree;
import kvstore.lab.bugs.TestedBug;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The planted-bug options of {@code kv crash-lab}. They require the sources and a JDK to compile them. */
final class BugOptions {
    private static final int FAILURE_LINES = 8;

    @Option(names = "--bugs", description = "List the bugs that can be planted.")
    boolean list;

    @Option(
            names = "--bug",
            paramLabel = "NAME",
            completionCandidates = BugNames.class,
            description = "Plant this bug in every engine it applies to, or only in the one given by --engine."
                    + " Show the bug and what detects it. With --scenario, --states, --state or --html: show"
                    + " the heat map with this bug.")
    @Nullable
    String name;

    /** Prints the list of bugs. */
    int list(CommandContext context) throws IOException {
        print(context, BugText.list());
        return ExitStatus.DONE;
    }

    /** Prints the selected bug and what detects it. The exit status reports whether it was detected in every engine. */
    int showBug(CommandContext context, long seed) throws IOException, InterruptedException {
        Optional<StorageEngine> engine = context.flags().chosenEngine();
        if (engine.isEmpty() && named() instanceof TestedBug tested) {
            return showBug(context, tested);
        }
        PlantedBug bug = ofEngine();
        PlantedBug planted = engine.isPresent() ? in(engine.get(), bug) : bug;
        BugInjector planting = new BugInjector(SourceTree.find());
        print(context, BugText.introduction(planted, planting));
        context.out().println("");
        BugText.Hunt hunt = BugText.hunt(planted, planting, seed);
        print(context, hunt.lines());
        return hunt.foundEverywhere() ? ExitStatus.DONE : ExitStatus.NOT_FOUND;
    }

    private static int showBug(CommandContext context, TestedBug bug) throws IOException, InterruptedException {
        SourceTree tree = SourceTree.find();
        print(context, BugText.introduction(bug, new BugInjector(tree)));
        context.out().println("");
        Optional<TestResult> found = BugTest.run(bug, tree);
        print(context, List.of("test " + bug.finder()));
        if (found.isEmpty()) {
            print(context, List.of("  is green, and has not found the bug"));
            return ExitStatus.NOT_FOUND;
        }
        print(
                context,
                found.get()
                        .text()
                        .lines()
                        .limit(FAILURE_LINES)
                        .map(line -> "  " + line)
                        .toList());
        if (!bug.explains(found.get().text())) {
            print(context, List.of("  is red for another reason than this bug, and has not found it"));
            return ExitStatus.NOT_FOUND;
        }
        print(context, List.of("  broken: " + bug.promise()));
        return ExitStatus.DONE;
    }

    /** Plants the selected bug in the requested engine, or by default in the first engine that the bug applies to. */
    StorageEngine engine(CommandContext context) throws IOException {
        PlantedBug bug = ofEngine();
        Optional<StorageEngine> engine = context.flags().chosenEngine();
        PlantedBug planted = engine.isPresent()
                ? in(engine.get(), bug)
                : bug.in(bug.engines().get(0));
        return new BugInjector(SourceTree.find()).plant(planted).get(0);
    }

    private static PlantedBug in(StorageEngine engine, PlantedBug bug) {
        if (!bug.engines().contains(engine.name())) {
            throw new IllegalArgumentException("engine " + Engines.label(engine) + " cannot have the bug '" + bug.name()
                    + "', only " + String.join(" and ", bug.engines())
                    + " can; leave out --engine (or KV_ENGINE) to see it there");
        }
        return bug.in(engine.name());
    }

    private PlantedBug ofEngine() {
        if (named() instanceof PlantedBug bug) {
            return bug;
        }
        throw new IllegalArgumentException(
                "the bug '" + name + "' is in no engine; give --bug alone, without --engine (or KV_ENGINE)");
    }

    private Bug named() {
        String wanted = String.valueOf(name);
        List<String> names = Bug.all().stream().map(Bug::name).toList();
        if (!names.contains(wanted)) {
            throw new IllegalArgumentException(
                    "there is no bug '" + wanted + "'; see --bugs" + Suggestion.phrase(wanted, names));
        }
        return Bug.named(wanted);
    }

    private static void print(CommandContext context, List<String> lines) throws IOException {
        for (String line : lines) {
            context.out().println(Escaping.visible(line));
        }
    }

    /** For completion. */
    static final class BugNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Bug.all().stream().map(Bug::name).iterator();
        }
    }
}
