package kvstore.realworld;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import kvstore.Durability;
import kvstore.StorageEngine;
import kvstore.programs.ChildProcess;
import kvstore.realworld.SyscallFault.Point;

/** Entry points for running many experiments on real processes and file systems. */
public final class RealWorld {
    private static final int CUTS = 40;

    /**
     * The number of runs allowed for reaching a given system call. Scheduling determines which thread makes a call, so
     * one run may not be enough.
     */
    private static final int TRIES_OF_ONE = 5;

    private RealWorld() {}

    /**
     * Injects every fault, and a kill, at every system call on the store's files, for one engine and durability mode.
     * Continues past the last recorded call until the process reaches no further one.
     */
    public static Totals everySystemCall(StorageEngine engine, Durability durability, long seed, Path scratch)
            throws IOException {
        Optional<String> obstacle = Strace.obstacle();
        if (obstacle.isPresent()) {
            return skipped("system calls", obstacle.get());
        }
        SystemCallSweep sweep = new SystemCallSweep(engine, durability, seed, scratch);
        Set<Point> points = sweep.points(sweep.record());
        Totals totals = new Totals();
        for (Point point : points) {
            for (SyscallFault injection : SyscallFault.at(point)) {
                count(injection, sweep.run(injection), totals);
            }
        }
        for (Point last : lastOfEachKind(points)) {
            Point next = last.next();
            SyscallFault kill = new SyscallFault(next, SyscallFault.Fault.KILL, true);
            for (boolean hit = sweep.run(kill); hit; hit = sweep.run(kill)) {
                count(kill, true, totals);
                next = next.next();
                kill = new SyscallFault(next, SyscallFault.Fault.KILL, true);
            }
        }
        return totals;
    }

    /**
     * Injects faults at a sample of system calls chosen by the seed. Scheduling varies, so a call that is not reached
     * again is replaced by the next one.
     *
     * @param count the number of calls to hit, if there are that many
     */
    static Totals someSystemCalls(StorageEngine engine, Durability durability, int count, long seed, Path scratch)
            throws IOException {
        SystemCallSweep sweep = new SystemCallSweep(engine, durability, seed, scratch);
        List<SyscallFault> injections = new ArrayList<>();
        sweep.points(sweep.record()).forEach(point -> injections.addAll(SyscallFault.at(point)));
        Collections.shuffle(injections, new Random(seed));
        Totals totals = new Totals();
        int hits = 0;
        for (int i = 0; i < injections.size() && hits < count; i++) {
            boolean hit = sweep.run(injections.get(i));
            count(injections.get(i), hit, totals);
            hits += hit ? 1 : 0;
        }
        return totals.add("possible", injections.size());
    }

    /**
     * Injects one fault.
     *
     * @throws AssertionError if the process does not reach the call in several attempts
     */
    static Totals oneSystemCall(
            StorageEngine engine, Durability durability, SyscallFault injection, long seed, Path scratch)
            throws IOException {
        SystemCallSweep sweep = new SystemCallSweep(engine, durability, seed, scratch);
        Set<Point> points = sweep.points(sweep.record());
        Totals totals = new Totals();
        for (int i = 0; i < TRIES_OF_ONE; i++) {
            boolean hit = sweep.run(injection);
            count(injection, hit, totals);
            if (hit) {
                return totals;
            }
        }
        throw new AssertionError("in %d runs the process did not come to %s; it comes to %s"
                .formatted(TRIES_OF_ONE, injection, reached(injection, points)));
    }

    /**
     * Describes the last call of each kind that an undisturbed process reaches, limited to the requested system call if
     * it occurs.
     */
    private static String reached(SyscallFault injection, Set<Point> points) {
        List<String> all =
                lastOfEachKind(points).stream().map(Point::toString).sorted().toList();
        List<String> same = all.stream()
                .filter(point -> point.startsWith(injection.point().call() + " "))
                .toList();
        return String.join(", ", same.isEmpty() ? all : same);
    }

    private static void count(SyscallFault injection, boolean hit, Totals totals) {
        if (!hit) {
            totals.add("system calls not come to again", 1); // thread scheduling varies between runs
        } else if (injection.fault() == SyscallFault.Fault.KILL) {
            totals.add("kills at a system call", 1);
        } else {
            totals.add("system calls failed with " + injection.fault(), 1);
        }
    }

    private static Set<Point> lastOfEachKind(Set<Point> points) {
        Map<String, Point> last = new HashMap<>();
        for (Point point : points) {
            last.merge(point.call() + " " + point.kind(), point, (a, b) -> a.count() > b.count() ? a : b);
        }
        return new LinkedHashSet<>(last.values());
    }

    /** Kills a writing process at random moments, for every engine. */
    public static Totals kills(long seed, Path scratch) throws IOException {
        Totals totals = new Totals();
        for (StorageEngine engine : StorageEngine.all()) {
            for (Durability durability : List.of(Durability.SYNC, Durability.OS)) {
                Path directory = scratch.resolve(engine.name() + durability);
                totals.add(new KillLoop(engine, durability, directory, seed).run(25));
            }
        }
        return totals;
    }

    /** Runs power cuts on every file system type that is available here. */
    public static Totals powerCuts(long seed, Path scratch) throws IOException {
        Totals totals = new Totals();
        for (FileSystemImage.Kind kind : FileSystemImage.Kind.values()) {
            Optional<String> obstacle = PrivateMounts.obstacle(kind);
            if (obstacle.isPresent()) {
                totals.add(skipped("power cuts of " + kind, obstacle.get()));
            } else {
                totals.add(powerCuts(kind, CUTS, seed, scratch));
            }
        }
        return totals;
    }

    static Totals powerCuts(FileSystemImage.Kind kind, int cuts, long seed, Path scratch) throws IOException {
        ChildProcess process = PrivateMounts.run(
                PowerCuts.class,
                kind.name(),
                Integer.toString(cuts),
                Long.toString(seed),
                scratch.toString(),
                PowerCuts.FORCED,
                "SYNC",
                "SYNC",
                "INTERVAL",
                "OS");
        if (process.status() != 0) {
            throw new AssertionError(process.output());
        }
        return Totals.parse(process.output(), "TOTAL");
    }

    private static Totals skipped(String what, String why) {
        System.out.println("SKIPPED: " + what + " because " + why);
        return new Totals().add("skipped " + what.toLowerCase(Locale.ROOT), 1);
    }
}
