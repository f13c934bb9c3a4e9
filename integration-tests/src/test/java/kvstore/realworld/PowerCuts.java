package kvstore.realworld;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import kvstore.CorruptionException;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.io.sim.CrashModelCheck;
import kvstore.io.sim.OperationKind;
import kvstore.lab.BrokenPromise;
import kvstore.lab.NoFsyncDisk;
import kvstore.lab.Promise;
import kvstore.repeat.Setting;
import kvstore.repeat.TestCommand;
import org.jspecify.annotations.Nullable;

/**
 * Repeatedly cuts the power of a real file system under a writing store. Each time the journal is replayed, and the
 * store is recovered, verified and written to until the next cut. Runs as a separate process; see {@link
 * PrivateMounts}.
 *
 * <p>Writes acknowledged before the cut was requested must survive. A write acknowledged during the cut may be lost,
 * because the process keeps running, unlike in a real power failure.
 */
final class PowerCuts {
    static final String FORCED = "forced";
    static final String UNFORCED = "unforced";

    /** The file system is recreated after this many cuts, before it fills up. */
    private static final int CUTS_OF_ONE_IMAGE = 12;

    private static final int MAX_WRITES = 120;
    private static final int MAX_NANOS_LATER = 3_000_000;

    private final FileSystemImage.Kind kind;
    private final Random random;
    private final long seed;
    private final Path scratch;
    private final List<Durability> durabilities;
    private final boolean forced;
    private final Totals totals = new Totals();
    private final Map<String, PowerCutWriter.Store> stores = new HashMap<>();
    private @Nullable Cut last;
    private final int count;
    private int cuts;

    private PowerCuts(
            FileSystemImage.Kind kind,
            int count,
            List<Durability> durabilities,
            boolean forced,
            long seed,
            Path scratch) {
        this.kind = kind;
        this.count = count;
        this.forced = forced;
        this.durabilities = durabilities;
        this.seed = seed;
        this.random = new Random(seed);
        this.scratch = scratch;
    }

    /**
     * Arguments: file system type, number of cuts, seed, image directory, {@code forced} or {@code unforced} (whether
     * fsync takes effect), durability modes.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        PrivateMounts.endWithParent();
        List<Durability> durabilities = new ArrayList<>();
        for (String name : List.of(arguments).subList(5, arguments.length)) {
            durabilities.add(Durability.valueOf(name));
        }
        PowerCuts powerCuts = new PowerCuts(
                FileSystemImage.Kind.valueOf(arguments[0]),
                Integer.parseInt(arguments[1]),
                durabilities,
                !arguments[4].equals(UNFORCED),
                Long.parseLong(arguments[2]),
                Path.of(arguments[3]));
        powerCuts.run();
        System.out.println("TOTAL " + powerCuts.totals);
        System.exit(0);
    }

    /**
     * The disk operations up to a power cut.
     *
     * @param certain the number of operations completed before the cut
     */
    private record Cut(RecordedDisk disk, int certain, PowerCutWriter.Store store) {}

    private void run() throws IOException, InterruptedException {
        while (cuts < count) {
            FileSystemImage image = FileSystemImage.create(kind, scratch);
            stores.clear();
            for (int i = 0; i < CUTS_OF_ONE_IMAGE && cuts < count; i++) {
                cut(image);
            }
            Path mounted = image.mount();
            judgeWhatIsLeft();
            for (PowerCutWriter.Store store : stores.values()) {
                checkAtTheEnd(store, mounted);
            }
            image.unmount();
        }
    }

    private void cut(FileSystemImage image) throws IOException, InterruptedException {
        List<StorageEngine> engines = StorageEngine.all();
        StorageEngine engine = engines.get(cuts % engines.size());
        Durability durability = durabilities.get(random.nextInt(durabilities.size()));
        boolean withJournal = random.nextInt(3) == 0;
        int cutAfter = random.nextInt(4) == 0 ? 0 : 1 + random.nextInt(MAX_WRITES);
        cuts++;
        Path mounted = image.mount();
        judgeWhatIsLeft();
        PowerCutWriter.Store store = stores.getOrDefault(
                engine.name(), new PowerCutWriter.Store(engine, mounted.resolve(engine.name()), 0, 0));
        RecordedDisk recorded = new RecordedDisk(RealDisk.instance(), store.directory());
        Disk seen = forced
                ? recorded
                : new NoFsyncDisk(new NoFsyncDisk(recorded, OperationKind.FORCE), OperationKind.FORCE_DIRECTORY);
        PowerCutWriter writer = new PowerCutWriter(
                store, options(durability).withDisk(seen), cutAfter, new Random(random.nextLong()), where(store));
        FileSystemImage.Power power = image.power(withJournal);

        writer.start();
        writer.awaitTimeToCut();
        LockSupport.parkNanos(random.nextInt(MAX_NANOS_LATER));
        int certain = recorded.operations();
        int owed = writer.owed();
        @Nullable Throwable early = writer.failure();
        power.cut();
        writer.awaitEnd();
        image.unmount();

        judge(early, writer, store);
        last = new Cut(recorded, certain, store);
        stores.put(engine.name(), new PowerCutWriter.Store(engine, store.directory(), owed, writer.begun()));
        totals.add("cuts", 1).add("cuts of " + kind.name().toLowerCase(Locale.ROOT), 1);
        totals.add("writes acknowledged", Math.max(0, writer.acknowledged() - Math.max(0, writer.found())));
        totals.add("cuts while opening", writer.found() < 0 ? 1 : 0);
    }

    /**
     * Checks that the store opened with the required contents after the previous cut, that nothing failed before this
     * cut, and that the failed file system explains any later failure.
     */
    private void judge(@Nullable Throwable early, PowerCutWriter writer, PowerCutWriter.Store store) {
        @Nullable Throwable late = writer.failure();
        if (late instanceof BrokenPromise found) {
            throw found;
        }
        boolean opening =
                writer.found() < 0 && stores.containsKey(store.engine().name());
        if (early instanceof CorruptionException && opening) {
            throw cannotBeOpened(store, early);
        }
        if (early != null) {
            throw new BrokenPromise(
                    opening ? Promise.P8 : Promise.P6, "failed before the power was cut; " + where(store), early);
        }
        if (late instanceof AssertionError || !(late instanceof IOException || late instanceof InternalError)) {
            throw new BrokenPromise(Promise.P6, "not the error that a power cut explains; " + where(store), late);
        }
    }

    private BrokenPromise cannotBeOpened(PowerCutWriter.Store store, Throwable because) {
        return new BrokenPromise(Promise.P8, "what a power cut left cannot be opened; " + where(store), because);
    }

    /** Checks, before the store is opened, that the simulated disk could also have produced this state. */
    private void judgeWhatIsLeft() throws IOException {
        if (last == null) {
            return;
        }
        CrashModelCheck remains = last.disk().judge(last.certain());
        if (!remains.objections().isEmpty()) {
            throw new AssertionError(
                    "it is not the store that is wrong, but the ground on which P1, P2, P3, P4 and P8 are"
                            + " tried in memory: the model of the simulated disk does not allow what is left: "
                            + remains.objections() + "; " + where(last.store()));
        }
        totals.add("directories that the model allows", 1)
                .add("unforced bytes left as written", remains.asWritten())
                .add("unforced bytes lost", remains.lost())
                .add("unforced bytes left otherwise", remains.other());
        last = null;
    }

    private void checkAtTheEnd(PowerCutWriter.Store store, Path mounted) throws IOException {
        StoreOptions options = options(Durability.SYNC);
        try (KeyValueStore opened = store.engine().open(store.directory(), options)) {
            NumberedBatches.check(opened, store.owed(), store.begun(), where(store));
        } catch (CorruptionException e) {
            throw cannotBeOpened(store, e);
        }
        if (!store.engine()
                .verify(mounted.resolve(store.engine().name()), options)
                .sound()) {
            throw new BrokenPromise(Promise.P5, "not sound after power cuts; " + where(store));
        }
    }

    private StoreOptions options(Durability durability) {
        return StoreOptions.defaults().withDurability(durability).withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES);
    }

    private String where(PowerCutWriter.Store store) {
        TestCommand again =
                TestCommand.of(PowerCutIT.class).with(Setting.SEED, seed).with(Setting.CUTS, count);
        return "%s on %s after cut %d, seed %d; again: %s"
                .formatted(store.engine().name(), kind, cuts - 1, seed, again);
    }
}
