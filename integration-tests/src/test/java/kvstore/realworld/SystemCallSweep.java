package kvstore.realworld;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.VerifyReport;
import kvstore.lab.BrokenPromise;
import kvstore.lab.Promise;
import kvstore.programs.ChildProcess;
import kvstore.realworld.SyscallFault.Point;
import kvstore.repeat.Setting;
import kvstore.repeat.TestCommand;

/**
 * Enumerates the system calls of a {@link Scenario} on the store's files, and injects a failure or kill at any of them.
 * The scenario starts from the files of a killed process, so recovery is covered.
 *
 * <p>strace counts calls per thread and selects them by name and file, so a call is identified by its name, kind of
 * file and number within its thread.
 */
final class SystemCallSweep {
    private static final String SELF = ".";

    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    private final StorageEngine engine;
    private final Durability durability;
    private final long seed;
    private final Path scratch;
    private final Path place;
    private final Path directory;
    private final Path journal;
    private final Path before;
    private int highestFileNumber;
    private int runs;

    SystemCallSweep(StorageEngine engine, Durability durability, long seed, Path scratch) throws IOException {
        this.engine = engine;
        this.durability = durability;
        this.seed = seed;
        this.scratch = scratch;
        this.place = scratch.resolve("store");
        this.directory = place.resolve("data");
        this.journal = place.resolve("journal");
        this.before = scratch.resolve("before");
        Files.createDirectories(place);
    }

    /** Kills a first process at a random call, and traces a second process that starts from the resulting files. */
    List<SystemCall> record() throws IOException {
        return record(point -> point.call().startsWith("rename"));
    }

    /** Like {@link #record()}, with a choice of the calls at which the first process may be killed. */
    List<SystemCall> record(Predicate<Point> killAt) throws IOException {
        List<SystemCall> first = recordOnce();
        List<Point> points = points(first).stream().filter(killAt).toList();
        Point point = points.get(new Random(seed).nextInt(points.size()));
        empty(place);
        Strace.Injected killed = Strace.inject(
                scratch, new SyscallFault(point, SyscallFault.Fault.KILL, true), files(point.kind()), command());
        if (!killed.hit()) {
            throw new AssertionError(
                    "it was not killed: " + point + ": " + killed.process().output());
        }
        copy(place, before);
        return recordOnce();
    }

    private List<SystemCall> recordOnce() throws IOException {
        return Strace.record(scratch, command()).stream()
                .filter(call -> call.paths().stream().anyMatch(path -> path.startsWith(place)))
                .toList();
    }

    /** Returns every call on the store's files. strace matches a rename only by its old name. */
    Set<Point> points(List<SystemCall> calls) {
        Set<Point> points = new LinkedHashSet<>();
        Map<String, Integer> counts = new HashMap<>();
        for (SystemCall call : calls) {
            if (!call.paths().isEmpty() && call.paths().get(0).startsWith(directory)) {
                String kind = kind(call.paths().get(0));
                int count = counts.merge(call.thread() + " " + call.name() + " " + kind, 1, Integer::sum);
                points.add(new Point(call.name(), kind, count));
            }
        }
        return points;
    }

    /** Runs the scenario with one injection and verifies the store. Returns whether the injection point was reached. */
    boolean run(SyscallFault injection) throws IOException {
        runs++;
        empty(place);
        copy(before, place);
        Strace.Injected injected =
                Strace.inject(scratch, injection, files(injection.point().kind()), command());
        ChildProcess process = injected.process();
        TestCommand again =
                TestCommand.of(SystemCallIT.class).with(Setting.SEED, seed).with(Setting.CALL, name(injection));
        String where = "%s, seed %d; again: %s".formatted(name(injection), seed, again);
        Set<Integer> allowed = injection.fault() == SyscallFault.Fault.KILL
                ? Set.of(ChildProcess.KILLED, Scenario.DONE)
                : Set.of(Scenario.DONE, Scenario.STOPPED, Scenario.NOT_OPENED);
        if (!allowed.contains(process.status())) {
            throw new BrokenPromise(
                    Promise.P6, "it ended with status " + process.status() + "; " + where + "\n" + process.output());
        }
        try {
            checkWhatIsLeft(where);
        } catch (IOException | RuntimeException e) {
            throw new BrokenPromise(Promise.P8, "cannot be opened again; " + where + "\n" + process.output(), e);
        }
        return injected.hit();
    }

    /** Returns the name by which {@code SystemCallIT} selects the injection. */
    private String name(SyscallFault injection) {
        return nameOf(engine, durability) + injection;
    }

    /** Returns the name prefix of all injections for an engine and durability mode. */
    static String nameOf(StorageEngine engine, Durability durability) {
        return engine.name() + " " + durability + ": ";
    }

    int runs() {
        return runs;
    }

    private void checkWhatIsLeft(String where) throws IOException {
        StoreOptions options = StoreOptions.defaults().withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES);
        try (Scenario.Journal noted = new Scenario.Journal(journal)) {
            int newest;
            try (KeyValueStore store = engine.open(directory, options)) {
                newest = NumberedBatches.check(store, noted.acknowledged(), noted.begun(), where);
                store.write(NumberedBatches.batch(newest + 1));
            }
            try (KeyValueStore store = engine.open(directory, options)) {
                NumberedBatches.check(store, newest + 1, newest + 1, "written to after " + where);
            }
        }
        VerifyReport report = engine.verify(directory, options);
        if (!report.sound()) {
            throw new BrokenPromise(Promise.P5, "not sound: " + report + "; " + where);
        }
    }

    private List<String> command() {
        return ChildProcess.java(
                Scenario.class, engine.name(), directory.toString(), journal.toString(), durability.name());
    }

    Path directory() {
        return directory;
    }

    /** Returns a copy of the store's directory as the killed process left it. */
    Path inherited() {
        return before.resolve(directory.getFileName());
    }

    Path journal() {
        return journal;
    }

    private String kind(Path path) {
        if (path.equals(directory)) {
            return SELF;
        }
        String name = directory.relativize(path).toString();
        NUMBER.matcher(name)
                .results()
                .forEach(number -> highestFileNumber = Math.max(highestFileNumber, Integer.parseInt(number.group())));
        return NUMBER.matcher(name).replaceAll("#");
    }

    private List<Path> files(String kind) {
        if (kind.equals(SELF)) {
            return List.of(directory);
        }
        return kind.contains("#")
                ? IntStream.rangeClosed(0, highestFileNumber + 2)
                        .mapToObj(number -> directory.resolve(kind.replace("#", Integer.toString(number))))
                        .toList()
                : List.of(directory.resolve(kind));
    }

    private static void empty(Path directory) throws IOException {
        try (Stream<Path> tree = Files.walk(directory)) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                if (!path.equals(directory)) {
                    Files.delete(path);
                }
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        List<Path> paths;
        try (Stream<Path> tree = Files.walk(from)) {
            paths = new ArrayList<>(tree.toList());
        }
        for (Path path : paths) {
            Path target = to.resolve(from.relativize(path));
            if (!Files.isDirectory(path)) {
                Files.copy(path, target);
            } else if (!Files.isDirectory(target)) {
                Files.createDirectory(target);
            }
        }
    }
}
