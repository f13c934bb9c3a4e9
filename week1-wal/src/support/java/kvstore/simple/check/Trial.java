package kvstore.simple.check;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kvstore.io.Disk;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.SimpleStore;
import org.jspecify.annotations.Nullable;

/**
 * One process that uses a store on a simulated disk, and the model that the store must match. A crash yields the trial
 * of the next process, which knows the states that its recovery may find.
 *
 * <p>A method throws a {@link Violation} if the store breaks its contract, and an {@link IOException} only if the store
 * has thrown one that {@link #tolerate} allows.
 */
final class Trial {
    private final Function<Disk, SimpleStore> stores;
    private final SimulatedDisk disk;
    private final Timeline timeline;

    /** All keys that have been written or deleted. */
    private final NavigableSet<byte[]> keys = new TreeSet<>(Bytes::compare);

    /** The contents after each batch, oldest first. */
    private final List<NavigableMap<byte[], KeyValue>> states;

    /** The index of the oldest state that a power cut may leave. */
    private int durable;

    /** The index of the oldest state that a read may show. It is the last, except after a crash or a failed write. */
    private int visible;

    /** The index from which a state must be durable once a read has shown it: recovered, or written with sync. */
    private int durableIfVisible;

    private Predicate<IOException> tolerated = e -> false;
    private @Nullable SimpleStore store;

    /** A breach of the contract, with the history that led to it. */
    static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1L;

        Violation(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    @FunctionalInterface
    private interface Action {
        void run() throws IOException;
    }

    /** Begins with an empty directory. */
    Trial(Function<Disk, SimpleStore> stores) throws IOException {
        this(stores, emptyDisk(), List.of(new TreeMap<>(Bytes::compare)), fateOf -> List.of());
    }

    private Trial(
            Function<Disk, SimpleStore> stores,
            SimulatedDisk disk,
            List<NavigableMap<byte[], KeyValue>> possible,
            Timeline.Earlier earlier) {
        this.stores = stores;
        this.disk = disk;
        this.states = new ArrayList<>(possible);
        this.timeline = new Timeline(disk, earlier, states.size() - 1);
    }

    /** Returns a disk with an empty, durable directory, and no history. */
    static SimulatedDisk emptyDisk() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        disk.createDirectories(Fixtures.DATA);
        return disk.history().state("after " + disk.operationCount() + ": all").disk();
    }

    SimulatedDisk disk() {
        return disk;
    }

    void tolerate(Predicate<IOException> exceptions) {
        tolerated = exceptions;
    }

    /** Adds an event to the history. */
    void note(String text) {
        record(text, disk.operationCount());
    }

    private void record(String text, int start) {
        timeline.add(new Timeline.Call(text, start, disk.operationCount(), states.size() - 1, visible, durable));
    }

    /** Opens the store, and checks its contents. */
    void open() throws IOException {
        SimpleStore opened = stores.apply(new MeteredDisk(disk));
        store = opened;
        try {
            call("recover()", opened::recover);
        } catch (IOException e) {
            closeAfterFailure();
            throw e;
        }
        checkReads();
    }

    void run(Step step) throws IOException {
        switch (step.kind()) {
            case WRITE -> write(step);
            case FLUSH -> makeDurable("flush()", store()::flush);
            case COMPACT -> {
                makeDurable("flush()", store()::flush);
                call(
                        "the full compaction",
                        () -> CompactionBounds.fullCompactionOf(store()).run());
            }
            case REOPEN -> {
                close();
                open();
            }
        }
    }

    private void write(Step step) throws IOException {
        NavigableMap<byte[], KeyValue> next = new TreeMap<>(states.get(visible));
        for (KeyValue entry : step.batch()) {
            keys.add(entry.key());
            next.compute(entry.key(), (key, old) -> entry.isTombstone() ? null : entry);
        }
        states.add(next);
        durableIfVisible = step.sync() ? states.size() - 1 : Integer.MAX_VALUE;
        call("write(" + Step.shown(step.batch()) + (step.sync() ? ", sync)" : ")"), () -> {
            store().write(step.copyOfBatch(), step.sync());
            visible = states.size() - 1;
            durable = step.sync() ? visible : durable;
        });
    }

    private void makeDurable(String text, Action action) throws IOException {
        call(text, () -> {
            action.run();
            durable = visible;
        });
    }

    boolean isOpen() {
        return store != null;
    }

    void close() throws IOException {
        SimpleStore closing = store();
        close(() -> makeDurable("close()", closing::close));
    }

    /** Closes a store that has thrown. That may fail too, and need not make anything durable. */
    void closeAfterFailure() {
        SimpleStore closing = store();
        tolerate(e -> true);
        try {
            close(() -> call("close()", closing::close));
        } catch (IOException e) {
            // It is in the history, and the files have been checked.
        }
    }

    private void close(Action closing) throws IOException {
        store = null;
        try {
            closing.run();
        } catch (IOException e) {
            requireNoOpenFiles();
            throw e;
        }
        requireNoOpenFiles();
    }

    private void requireNoOpenFiles() {
        if (disk.openFiles() > 0) {
            List<String> names = disk.openFilesIn(Fixtures.DATA);
            String left = names.isEmpty() ? "a file that has been deleted or replaced" : String.join(", ", names);
            throw violation("close() must leave no file open, but left " + left, null);
        }
    }

    /** Checks a full scan, which settles the state after a crash or a failed write, and then a get of each key. */
    void checkReads() throws IOException {
        List<KeyValue> actual = scan(Bytes.EMPTY, keys.size() + 1);
        int found = states.size() - 1;
        while (found >= visible && !actual.equals(List.copyOf(states.get(found).values()))) {
            found--;
        }
        if (found < visible) {
            throw wrongContents(actual);
        }
        if (visible < states.size() - 1 || (found >= durableIfVisible && found > durable)) {
            states.add(states.get(found));
            visible = states.size() - 1;
            durable = found >= durableIfVisible ? visible : durable;
            note("a scan finds " + Step.shown(actual));
        }
        for (byte[] key : keys) {
            KeyValue entry = states.get(visible).get(key);
            byte[] expected = entry == null ? null : entry.value();
            Supplier<String> text = () -> "get(" + Step.shownKey(key) + ")";
            read(text, () -> {
                byte[] value = store().get(key.clone());
                if (!Arrays.equals(value, expected)) {
                    throw mismatch(
                            text.get(),
                            Step.shownValue(expected),
                            Step.shownValue(value),
                            value == null ? List.of() : List.of(new KeyValue(key, value)));
                }
            });
        }
    }

    /** Checks the beginning of a scan from a key, and from just after it. */
    void checkScansFrom(byte[] key) throws IOException {
        for (byte[] from : List.of(key, Arrays.copyOf(key, key.length + 1))) {
            List<KeyValue> expected =
                    states.get(visible).tailMap(from).values().stream().limit(2).toList();
            List<KeyValue> actual = scan(from, 2);
            if (!actual.equals(expected)) {
                throw mismatch(
                        "the start of scan(" + Step.shownKey(from) + ")",
                        Step.shown(expected),
                        Step.shown(actual),
                        actual);
            }
        }
    }

    private List<KeyValue> scan(byte[] from, int limit) throws IOException {
        List<KeyValue> entries = new ArrayList<>();
        read(() -> "scan(" + Step.shownKey(from) + ")", () -> {
            EntryIterator iterator = store().scan(from.clone());
            while (entries.size() < limit) {
                KeyValue entry = iterator.next();
                if (entry == null) {
                    break;
                }
                entries.add(entry);
            }
        });
        return entries;
    }

    private Violation wrongContents(List<KeyValue> actual) {
        List<KeyValue> oldest = List.copyOf(states.get(visible).values());
        if (visible == states.size() - 1) {
            int at = Arrays.mismatch(oldest.toArray(), actual.toArray());
            return mismatch(
                    "a full scan" + (at == 0 ? "" : ", after " + at + " correct " + (at == 1 ? "entry," : "entries,")),
                    Step.shown(oldest.subList(at, oldest.size())),
                    Step.shown(actual.subList(at, actual.size())),
                    actual);
        }
        String newest = Step.shown(states.get(states.size() - 1).values());
        String between = states.size() - visible > 2 ? "\n  or the contents after a batch between these" : "";
        return mismatch(
                "a full scan", Step.shown(oldest) + "\n        or: " + newest + between, Step.shown(actual), List.of());
    }

    /** @param found the entries that the read returned. If one was right at an earlier time, it is named as the cause. */
    private Violation mismatch(String read, String expected, String actual, List<KeyValue> found) {
        String hidden = expected.contains(actual) ? ", with other bytes inside a key or a value" : "";
        String verdict = read + " is wrong\n  expected: " + expected + "\n   but was: " + actual + hidden;
        Optional<KeyValue> outdated = found.stream().filter(this::isOutdated).findFirst();
        if (outdated.isEmpty()) {
            return violation(verdict, null);
        }
        byte[] key = outdated.get().key();
        String cause = states.get(visible).containsKey(key)
                ? " was overwritten, and is back. A read or a merge has preferred the older entry, or the newer one was lost."
                : " was deleted, and is back. A read has passed its tombstone, or the tombstone was dropped while this value remained.";
        return new Violation(
                verdict + "\n     cause: " + Step.shown(outdated.get()) + cause + "\nHistory:\n"
                        + String.join("\n", Timeline.focusedOn(key, timeline.lines())),
                null);
    }

    private boolean isOutdated(KeyValue entry) {
        return !entry.equals(states.get(visible).get(entry.key()))
                && states.subList(0, visible).stream().anyMatch(state -> entry.equals(state.get(entry.key())));
    }

    private void call(String text, Action action) throws IOException {
        int start = disk.operationCount();
        read(() -> text, action);
        record(text, start);
    }

    /** Runs an action that appears in the history only if it throws. */
    private void read(Supplier<String> text, Action action) throws IOException {
        int start = disk.operationCount();
        try {
            action.run();
        } catch (IOException | RuntimeException | OutOfMemoryError | StackOverflowError e) {
            if (e instanceof IOException failure && tolerated.test(failure)) {
                record(text.get() + " throws " + e.getMessage(), start);
                throw failure;
            }
            record(text.get() + " throws", start);
            throw violation(text.get() + " threw " + e, e);
        }
    }

    private Violation violation(String verdict, @Nullable Throwable cause) {
        return new Violation(verdict + "\nHistory:\n" + String.join("\n", timeline.lines()), cause);
    }

    /** Returns the next process after a power cut. */
    Trial after(CrashState crash) {
        int count = crash.operationCount();
        return next(crash.disk(), timeline.durableAt(count), timeline.newestAt(count), fateOf -> {
            List<String> lines = timeline.lines(count, crash::fateOf);
            lines.add("  POWER CUT. Files left: " + Timeline.files(crash.disk()));
            return lines;
        });
    }

    /** Returns the next process after {@code kill -9}. What this process has not fsynced is still not durable. */
    Trial killedAfter(int count) {
        int oldest = timeline.durableAt(count);
        Trial next = next(disk.history().killedAfter(count), oldest, timeline.newestAt(count), fateOf -> {
            List<String> lines = timeline.lines(count, fateOf);
            lines.add("  PROCESS KILLED. What it has not fsynced stays readable, but is still not durable.");
            return lines;
        });
        next.visible = timeline.visibleAt(count) - oldest;
        return next;
    }

    /** Returns the next process on an altered copy of the disk, which may lack the last {@code lost} batches. */
    Trial on(SimulatedDisk altered, int lost, Supplier<String> alteration) {
        return next(altered, Math.max(0, states.size() - 1 - lost), states.size() - 1, fateOf -> {
            List<String> lines = timeline.lines();
            lines.add("  " + alteration.get());
            return lines;
        });
    }

    private Trial next(SimulatedDisk left, int oldest, int newest, Timeline.Earlier history) {
        Trial next = new Trial(stores, left, states.subList(oldest, newest + 1), history);
        next.keys.addAll(keys);
        return next;
    }

    /** Identifies the disk and the states that recovery may find on it. Equal trials need only one check. */
    List<Object> identity() {
        return List.of(disk.contentsHash(), List.copyOf(states.get(0).values()), states.size());
    }

    private SimpleStore store() {
        return requireNonNull(store, "the store is not open");
    }
}
