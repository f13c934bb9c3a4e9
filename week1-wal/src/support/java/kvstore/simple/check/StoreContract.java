package kvstore.simple.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import kvstore.CorruptionException;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.GuidedStore;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.adapter.StoreCreator;
import kvstore.simple.adapter.StoreFactory;
import kvstore.simple.check.Trial.Violation;

/**
 * Checks any simple engine against the contract of docs/week1/own-map.md, without knowing its files. A check that fails
 * shrinks its workload, and throws an {@link AssertionError} with the shortest history that it has found.
 */
public final class StoreContract {
    /** So small that a few batches fill it. */
    private static final long MEMTABLE_BYTES = 1 << 10;

    /** Overwrites and deletes on both sides of each flush, and runs of batches without sync. See {@link Step#parse}. */
    private static final String LONG_SCRIPT =
            "a b!, a c, a -b, d!, flush, a e, -c a b, flush, a -d!, b, c e, !, reopen, a -e, b d!, a c, b, d a, -a c";

    private static final String SHORT_SCRIPT = "a b e!, a c, a -b, flush, -a d!, b c, c, reopen, a!";

    /** Sixteen flushes of the same keys, so that a tree with bounded space and reads must merge. */
    private static final String MERGING_SCRIPT =
            String.join(", ", Collections.nCopies(4, "a b c, flush, a -b!, flush, d -c, flush, -d -a e, flush"));

    /** Full compactions of an empty store, of several runs with tombstones, of one run, and of only deleted keys. */
    private static final String COMPACTING_SCRIPT =
            "compact, a b c d e f, flush, -b, flush, a, compact, compact, g!, reopen, -a -c -d -e -f -g, compact, b!";

    /** The kinds of crash state that are never sampled away: none, all, names and bytes. */
    private static final int BASIC_STATES = 4;

    /** Shrinking stops after this many more openings of a store and random steps, which bounds its time. */
    private static final int MAX_SHRINKING_WORK = 4000;

    /** The length of a random workload. */
    private static final int STEPS = 80;

    /** Enough steps to fill several levels of an LSM tree. */
    private static final int GUIDED_STEPS = 400;

    /** Keys that are easy to follow in a history. */
    private static final List<String> LETTERS = List.of("abcdefghijklmnopqrstuvwxyz".split(""));

    private final StoreCreator creator;
    private final long seed;
    private final int steps;
    private int work;

    public StoreContract(StoreCreator creator, long seed) {
        this(creator, seed, STEPS);
    }

    private StoreContract(StoreCreator creator, long seed, int steps) {
        this.creator = creator;
        this.seed = seed;
        this.steps = steps;
    }

    /** Returns the checks of a guided engine. */
    public static StoreContract of(StoreFactory engine, long seed) {
        return new StoreContract(
                (disk, directory, memtableBytes) -> new GuidedStore(engine, disk, directory, memtableBytes),
                seed,
                GUIDED_STEPS);
    }

    @FunctionalInterface
    private interface Check<T> {
        void run(T subject) throws IOException;
    }

    /** Compares gets and scans with a model after each random step. */
    public void checkReads(List<byte[]> keys) throws IOException {
        checkModel(keys, false);
    }

    /** Like {@link #checkReads}, but also closes and reopens the store. */
    public void checkReopening(List<byte[]> keys) throws IOException {
        checkModel(keys, true);
    }

    /** Begins with readable keys, so that the given ones appear only in a failure that their bytes cause. */
    private void checkModel(List<byte[]> keys, boolean reopens) throws IOException {
        checkModel(Step.random(steps, LETTERS.stream().map(Fixtures::bytes).toList(), reopens, new Random(seed)));
        checkModel(Step.random(STEPS, keys, reopens, new Random(seed)));
    }

    private void checkModel(List<Step> workload) throws IOException {
        shrinking(workload, script -> {
            Trial trial = new Trial(this::newStore);
            trial.open();
            for (Step step : script) {
                work++;
                trial.run(step);
                trial.checkReads();
                for (KeyValue entry : step.batch()) {
                    trial.checkScansFrom(entry.key());
                }
            }
            trial.close();
        });
    }

    /** Checks that no call creates a thread, although the workload flushes, merges and recovers. */
    public void checkNoThreads() throws IOException {
        AtomicBoolean created = new AtomicBoolean();
        // A new thread copies this variable in its constructor. Unlike a count of threads, that ignores other tests.
        ThreadLocal<Boolean> inherited = new InheritableThreadLocal<>() {
            @Override
            protected Boolean childValue(Boolean parent) {
                created.set(true);
                return parent;
            }
        };
        inherited.set(true);
        try {
            completed(script(LONG_SCRIPT + ", " + MERGING_SCRIPT, 400));
        } finally {
            inherited.remove();
        }
        if (created.get()) {
            throw new AssertionError("the store must work in the calling thread, but has created another");
        }
    }

    /** Cuts the power after each disk operation, and checks what recovery finds. */
    public void checkPowerCuts() throws IOException {
        checkPowerCuts(script(LONG_SCRIPT, 400), 2400);
        // The next stage begins with these power cuts, and its hints would misdirect if one of them failed there first.
        checkPowerCuts(script(SHORT_SCRIPT, 200), 500);
    }

    /**
     * Like {@link #checkPowerCuts()}, with random batches and many flushes. Each batch overwrites the same key, which
     * exposes the replay of an old log.
     *
     * @param sync whether all batches are written with sync, or none
     */
    public void checkPowerCuts(boolean sync) throws IOException {
        Random random = new Random(seed);
        Supplier<String> entry = () -> (random.nextInt(4) == 0 ? " -" : " ") + LETTERS.get(1 + random.nextInt(12));
        List<String> script = new ArrayList<>();
        for (int batch = 1; batch <= 16; batch++) {
            script.add("a" + entry.get() + entry.get() + (sync ? "!" : ""));
            if (batch == 8) {
                script.add("reopen");
            } else if (batch % 3 == 0) {
                script.add("flush");
            }
        }
        checkPowerCuts(script(String.join(", ", script), 300), 2400);
    }

    private void checkPowerCuts(List<Step> workload, int maxStates) throws IOException {
        shrinking(
                workload,
                script -> forEachPowerCut(completed(script), 0, maxStates, next -> {
                    next.open();
                    next.close();
                }));
    }

    /** Checks that a store that has recovered from a power cut keeps later writes, through a flush too. */
    public void checkWritesAfterRecovery() throws IOException {
        List<Step> later = Step.parse("f a!, flush", 100, 40, new Random(seed));
        shrinking(
                script(SHORT_SCRIPT, 200),
                script -> forEachPowerCut(completed(script), 0, 500, next -> {
                    next.open();
                    for (Step step : later) {
                        next.run(step);
                        next.after(statesNow(next).get(0)).open();
                    }
                    next.close();
                }));
    }

    /** Kills the process or cuts the power after each disk operation, and cuts the power again during recovery. */
    public void checkPowerCutsDuringRecovery() throws IOException {
        Check<Trial> interrupted = second -> {
            int start = second.disk().operationCount();
            second.open();
            forEachPowerCut(second, start, 0, Trial::open);
        };
        shrinking(script(SHORT_SCRIPT, 200), script -> {
            Trial first = completed(script);
            DiskHistory history = first.disk().history();
            Random random = new Random(seed);
            for (int count : spread(0, first.disk().operationCount(), 150)) {
                interrupted.run(first.killedAfter(count));
                List<CrashState> states = history.statesAfter(count, 1);
                interrupted.run(first.after(states.get(random.nextInt(states.size()))));
            }
        });
    }

    /** Flips single bits in the files of a closed store. Each read must be right, or report corruption. */
    public void checkCorruptionAfterClose() throws IOException {
        shrinking(script("a b, c!, -b d, flush, e a, -c!, b", 40), script -> flipBits(completed(script), 0));
        // Files of several blocks, whatever the block size.
        shrinking(script("a b c, flush, d", 8000), script -> flipBits(completed(script), 0));
    }

    /** Flips single bits in the files of a killed store. Only its last batch may pass for a torn write. */
    public void checkCorruptionAfterCrash() throws IOException {
        shrinking(script("a b!, c!, -b d!, a!", 40), script -> flipBits(running(script), 1));
        shrinking(script("a b!, c!, flush", 40), script -> flipBits(running(script), 1));
    }

    private void flipBits(Trial trial, int mayBeLost) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        for (String name : trial.disk().list(Fixtures.DATA)) {
            files.put(name, trial.disk().bytesOf(Fixtures.DATA.resolve(name)));
        }
        Random random = new Random(seed);
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            int length = file.getValue().length;
            for (int offset : spread(0, length - 1, length <= 1000 ? length : 100)) {
                int bit = random.nextInt(Byte.SIZE);
                byte[] flipped = file.getValue().clone();
                flipped[offset] ^= (byte) (1 << bit);
                Map<String, byte[]> altered = new TreeMap<>(files);
                altered.put(file.getKey(), flipped);
                Trial next = trial.on(
                        diskWith(altered),
                        mayBeLost,
                        () -> (trial.isOpen() ? "PROCESS KILLED. " : "") + "BIT " + bit + " FLIPS in byte " + offset
                                + " of " + file.getKey() + " (" + length + " B). Reads must be right, or throw"
                                + " CorruptionException.");
                next.tolerate(CorruptionException.class::isInstance);
                try {
                    next.open();
                    next.close();
                } catch (CorruptionException reported) {
                    if (next.isOpen()) {
                        next.closeAfterFailure();
                    }
                }
            }
        }
    }

    private static SimulatedDisk diskWith(Map<String, byte[]> files) throws IOException {
        SimulatedDisk disk = Trial.emptyDisk();
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            try (AppendFile out = disk.create(Fixtures.DATA.resolve(file.getKey()))) {
                Bytes.append(out, file.getValue());
            }
        }
        return disk;
    }

    /** Fails each operation that changes the disk: without an effect, half-way, and after its effect. */
    public void checkFailedWrites() throws IOException {
        checkFaults(List.of(
                Fault.at(1),
                Fault.at(1).on(OperationKind.APPEND).with(Fault.Effect.SHORT_WRITE),
                Fault.at(1).with(Fault.Effect.LATE_ERROR)));
    }

    /** Fails each operation that reads the disk. */
    public void checkFailedReads() throws IOException {
        checkFaults(List.of(OperationKind.READ, OperationKind.OPEN, OperationKind.LIST, OperationKind.LOOK).stream()
                .map(kind -> Fault.at(1).on(kind))
                .toList());
    }

    /** Like {@link #checkPowerCuts()}, for a tree that compacts. */
    public void checkPowerCutsDuringMerges() throws IOException {
        checkPowerCuts(script(MERGING_SCRIPT, 200), 2400);
    }

    /** Fails a sample of the changes and of the reads of a tree that compacts. */
    public void checkFaultsDuringMerges() throws IOException {
        checkFaults(List.of(Fault.at(1), Fault.at(1).on(OperationKind.READ)), script(MERGING_SCRIPT, 200));
    }

    /** Checks the reads after each full compaction, and interrupts the compactions with power cuts and disk errors. */
    public void checkFullCompactions() throws IOException {
        List<Step> script = script(COMPACTING_SCRIPT, 200);
        checkModel(script);
        checkPowerCuts(script, 1200);
        checkFaults(List.of(Fault.at(1), Fault.at(1).on(OperationKind.READ)), script);
    }

    private void checkFaults(List<Fault> kinds) throws IOException {
        checkFaults(kinds, script(SHORT_SCRIPT, 200));
    }

    private void checkFaults(List<Fault> kinds, List<Step> workload) throws IOException {
        shrinking(workload, script -> {
            for (Fault kind : kinds) {
                int number = 1;
                while (strikes(new Fault(number, kind.kind(), kind.fileName(), kind.effect(), false), script)) {
                    number += 1 + number / 100; // samples, if a store makes very many small calls
                }
            }
        });
    }

    /** Runs a script with a fault, and cuts the power after each call from then on. Returns whether the fault struck. */
    private boolean strikes(Fault fault, List<Step> script) throws IOException {
        Trial trial = new Trial(this::newStore);
        SimulatedDisk disk = trial.disk();
        disk.inject(fault);
        trial.tolerate(e -> disk.faultsStruck() > 0);
        trial.note(describe(fault));
        List<Check<Trial>> calls = new ArrayList<>(List.of(Trial::open));
        script.forEach(step -> calls.add(running -> running.run(step)));
        calls.add(Trial::close);
        boolean isNoted = false;
        for (Check<Trial> call : calls) {
            try {
                call.run(trial);
            } catch (IOException reported) {
                if (trial.isOpen()) {
                    trial.tolerate(e -> false);
                    trial.checkReads();
                    trial.closeAfterFailure();
                }
                recoverFromPowerCutNow(trial);
                return true;
            }
            if (disk.faultsStruck() > 0) {
                if (!isNoted) {
                    trial.note("THE DISK FAILED during that call, which did not throw.");
                    isNoted = true;
                }
                recoverFromPowerCutNow(trial);
            }
        }
        return isNoted;
    }

    private static String describe(Fault fault) {
        String kind = fault.kind()
                .map(only -> only == OperationKind.LOOK ? "size or exists" : only.name())
                .orElse("change");
        String how = switch (fault.effect()) {
            case SHORT_WRITE -> "after writing half of its bytes";
            case LATE_ERROR -> "although it takes effect, unless it is an fsync";
            default -> "without an effect";
        };
        return "THE DISK WILL FAIL ONCE: its " + kind.toLowerCase(Locale.ROOT) + " number " + fault.countdown()
                + " throws, " + how + ".";
    }

    private static void recoverFromPowerCutNow(Trial trial) throws IOException {
        forEachPowerCut(trial, trial.disk().operationCount(), 0, Trial::open);
    }

    private static List<CrashState> statesNow(Trial trial) {
        return trial.disk().history().statesAfter(trial.disk().operationCount(), 0);
    }

    /**
     * Checks the next process after a power cut at each disk operation from {@code start} on. A point has more crash
     * states the more appends are not fsynced, so they are sampled to about {@code maxStates} in all.
     */
    private static void forEachPowerCut(Trial trial, int start, int maxStates, Check<Trial> check) throws IOException {
        DiskHistory history = trial.disk().history();
        int end = trial.disk().operationCount();
        int perPoint = Math.max(BASIC_STATES + 1, maxStates / (end - start + 1));
        Set<Object> seen = new HashSet<>();
        for (int count = start; count <= end; count++) {
            List<CrashState> states = new ArrayList<>(history.statesAfter(count, 2));
            if (states.size() > perPoint) {
                Collections.shuffle(states.subList(BASIC_STATES, states.size()), new Random(count));
            }
            List<Integer> pending = history.pendingAfter(count);
            for (int i = 0; i < states.size(); i++) {
                if (i < perPoint || losesOnlyOneName(history, pending, states.get(i))) {
                    Trial next = trial.after(states.get(i));
                    if (seen.add(next.identity())) {
                        check.run(next);
                    }
                }
            }
        }
    }

    /** Such states are few and never sampled away, because each can expose a missing fsync of the directory. */
    private static boolean losesOnlyOneName(DiskHistory history, List<Integer> pending, CrashState state) {
        List<Integer> affected = pending.stream()
                .filter(i -> !state.fateOf(i).orElse("whole").equals("whole"))
                .toList();
        return affected.size() == 1 && history.operations().get(affected.get(0)).kind() != OperationKind.APPEND;
    }

    /** Returns all numbers of a closed range, or else a sample that includes both ends, where headers and footers are. */
    private Set<Integer> spread(int first, int last, int maxCount) {
        Set<Integer> numbers = new TreeSet<>();
        Random random = new Random(seed);
        int size = last - first + 1;
        for (int i = 0; i < Math.min(size, maxCount); i++) {
            int[] choices = {first + i / 4, last - i / 4, first + random.nextInt(size), first + random.nextInt(size)};
            numbers.add(size <= maxCount ? first + i : choices[i % choices.length]);
        }
        return numbers;
    }

    private List<Step> script(String text, int maxValueBytes) {
        return Step.parse(text, 1, maxValueBytes, new Random(seed));
    }

    private Trial running(List<Step> script) throws IOException {
        Trial trial = new Trial(this::newStore);
        trial.open();
        for (Step step : script) {
            trial.run(step);
        }
        return trial;
    }

    private Trial completed(List<Step> script) throws IOException {
        Trial trial = running(script);
        trial.close();
        return trial;
    }

    private SimpleStore newStore(Disk disk) {
        work++;
        return creator.create(disk, Fixtures.DATA, MEMTABLE_BYTES);
    }

    /** Runs a check. If it fails, removes ever smaller runs of steps as long as it still fails. */
    private void shrinking(List<Step> script, Check<List<Step>> check) throws IOException {
        try {
            check.run(script);
        } catch (Violation first) {
            Violation shortest = first;
            List<Step> steps = script;
            int maxWork = work + MAX_SHRINKING_WORK;
            for (int length = Integer.highestOneBit(steps.size()); length > 0; length /= 2) {
                for (int end = steps.size(); end > 0 && work < maxWork; end -= length) {
                    List<Step> fewer = new ArrayList<>(steps);
                    fewer.subList(Math.max(0, end - length), end).clear();
                    try {
                        check.run(fewer);
                    } catch (Violation again) {
                        shortest = again;
                        steps = fewer;
                    }
                }
            }
            throw new AssertionError(shortest.getMessage() + "\n(seed " + seed + ")", shortest.getCause());
        }
    }
}
