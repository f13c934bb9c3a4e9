package kvstore.course.live;

import java.io.Closeable;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreStats;
import kvstore.cli.command.Engines;
import kvstore.cli.explain.ExplainedOperation;
import kvstore.cli.terminal.Failures;
import kvstore.io.Closing;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/** An open store with its workload player and event history. May be observed from any thread. */
final class LiveStore implements Closeable {
    private static final int MAX_TABLES = 500;
    private static final int SHUTDOWN_MINUTES = 1;

    /** Maximum number of manual flushes and compactions queued after the running one. */
    static final int MAX_CHORES = 8;

    private final StoreDirectory directory;
    private final StoreDescription about;
    private final KeyValueStore store;
    private final LiveEvents happenings;
    private final WorkloadPlayer player;

    /** Guarded by its own lock. Present for the trees of weeks 2 and 3, whose background threads report nothing. */
    private final @Nullable TableChanges tables;

    private final ThroughputWindow rate = new ThroughputWindow();
    private final ExecutorService chores =
            new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_CHORES), task -> {
                Thread thread = new Thread(task, "kv-chores");
                thread.setDaemon(true);
                return thread;
            });

    private LiveStore(StoreDirectory directory, LivePlan plan, KeyValueStore store, LiveEvents happenings) {
        this.directory = directory;
        this.store = store;
        this.happenings = happenings;
        this.tables = isWeeksTree(plan.engine()) ? new TableChanges(happenings, store.picture()) : null;
        this.about = new StoreDescription(
                Engines.label(plan.engine()),
                plan.engine().description(),
                directory.path(),
                directory.temporary(),
                mayWrite(plan, directory),
                Engines.durability(plan.engine(), plan.options().durability())
                        .name()
                        .toLowerCase(Locale.ROOT),
                plan.engine().week() >= 3);
        LivePlan.Playing playing = plan.playing();
        this.player = new WorkloadPlayer(
                store,
                new EntryGenerator(playing.keys(), playing.valueBytes(), playing.seed()),
                new WorkloadPlayer.Bounds(playing.maxBytes(), MAX_TABLES),
                playing.workload(),
                playing.pace());
    }

    static LiveStore open(LivePlan plan) throws IOException {
        StoreDirectory directory = StoreDirectory.of(plan.directory());
        LiveEvents happenings = new LiveEvents();
        try {
            StoreOptions options = plan.options().withListener(happenings);
            StorageEngine engine =
                    Engines.observed(plan.engine(), isWeeksTree(plan.engine()) ? _ -> {} : happenings::filesChanged);
            KeyValueStore store = mayWrite(plan, directory)
                    ? engine.open(directory.path(), options)
                    : engine.openReadOnly(directory.path(), options);
            LiveStore live = new LiveStore(directory, plan, store, happenings);
            happenings.holdFor(plan.playing().pace().hold());
            live.player.start();
            return live;
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, directory);
            throw e;
        }
    }

    private static boolean isWeeksTree(StorageEngine engine) {
        return Engines.isSimple(engine) && !Engines.isOwnDesign(engine.name()) && engine.week() >= 2;
    }

    private static boolean mayWrite(LivePlan plan, StoreDirectory directory) {
        return plan.mayWriteToExisting() || !directory.existed();
    }

    StoreDescription about() {
        return about;
    }

    /** Deletes the temporary directories left by killed sessions. */
    void removeLeftOvers(Consumer<String> told) {
        directory.removeLeftOvers(told);
    }

    void play() {
        requireWritable();
        player.play();
    }

    void pause() {
        player.pause();
    }

    void step() throws BusyException {
        requireWritable();
        player.step();
    }

    /** Returns the player's current state. */
    WorkloadPlayer.State played() {
        return player.state();
    }

    void setPace(Pace pace) {
        player.setPace(pace);
        happenings.holdFor(pace.hold());
    }

    void setWorkload(LiveWorkload workload) {
        player.setWorkload(workload);
    }

    /** Schedules a memtable flush in the background. */
    void flush() throws BusyException {
        chore("flush", () -> {
            long before = happenings.count();
            store.flush();
            StorePicture picture = picture();
            if (happenings.count() == before) {
                happenings.add(LiveEvents.FLUSH, "flush: " + whyNoTable(picture));
            }
        });
    }

    private static String whyNoTable(StorePicture picture) {
        if (picture.memtables().isEmpty()) {
            return "no file was created or deleted";
        }
        return picture.memtables().getFirst().limitBytes() == 0
                ? "the log was fsynced; this engine has no tables"
                : "the memtable was empty, so no table was written";
    }

    /** Returns the store's picture, and adds the events that it reveals. */
    private StorePicture picture() {
        if (tables == null) {
            return store.picture();
        }
        synchronized (tables) {
            StorePicture picture = store.picture();
            tables.update(picture);
            return picture;
        }
    }

    /** Schedules a full compaction in the background. */
    void compact() throws BusyException {
        chore("compaction", () -> {
            long before = happenings.count();
            store.compact(KeyRange.all());
            picture();
            if (happenings.count() == before) {
                note("compaction: there is nothing to merge");
            }
        });
    }

    @FunctionalInterface
    private interface Chore {
        void run() throws IOException;
    }

    private void chore(String name, Chore chore) throws BusyException {
        requireWritable();
        try {
            chores.execute(() -> carryOut(name, chore));
        } catch (RejectedExecutionException e) {
            throw new BusyException(MAX_CHORES + " flushes and compactions are waiting for the one that is"
                    + " in progress; try again when it has finished");
        }
    }

    private void carryOut(String name, Chore chore) {
        try {
            chore.run();
        } catch (IOException | RuntimeException | Error e) {
            boolean isUnsupported = e instanceof UnsupportedOperationException && !Failures.isStub(e);
            note(name + ": "
                    + (isUnsupported ? "the engine " + about.engine() + " does not compact" : Failures.message(e)));
        }
    }

    /** Adds a message that is not a store event to the event list. */
    void note(String text) {
        happenings.note(text);
    }

    ExplainedOperation explain(byte[] key) throws IOException {
        return ExplainedOperation.get(store, key);
    }

    private void requireWritable() {
        if (!about.mayWrite()) {
            throw new IllegalArgumentException("the store in " + about.directory()
                    + " was there before; to have a workload write to it, start again with --write");
        }
    }

    /** Samples the state. Must be called at regular intervals, and not concurrently. */
    LiveState state(long version) {
        WorkloadPlayer.State playing = player.state();
        rate.sample(playing.operations());
        return new LiveState(
                version,
                about,
                picture(),
                playing,
                rate.samples(),
                happenings.inProgress(),
                happenings.last(),
                stats());
    }

    /** Fallback if sampling fails: reuses the previous picture and statistics, with the current events. */
    LiveState stateAfter(LiveState before) {
        return new LiveState(
                before.version() + 1,
                about,
                before.picture(),
                player.state(),
                before.perSecond(),
                happenings.inProgress(),
                happenings.last(),
                before.stats());
    }

    private Map<String, Long> stats() {
        Map<String, Long> metrics = new TreeMap<>();
        for (StoreStats.Stat stat : store.stats().all()) {
            metrics.put(stat.name(), stat.value());
        }
        return metrics;
    }

    @Override
    public void close() throws IOException {
        happenings.release(); // first, because the player may be blocked on a delayed flush
        player.close();
        chores.shutdown();
        try (directory;
                store) {
            chores.awaitTermination(SHUTDOWN_MINUTES, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
