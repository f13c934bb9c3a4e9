package kvstore.bench.workload;

import java.util.SplittableRandom;
import java.util.function.IntSupplier;

/**
 * Generates one thread's operations for a workload. The sequence depends only on the seed, so it is identical for all
 * stores. With several writers, entries are assigned to the threads round-robin.
 */
final class OperationGenerator {
    private static final int MAX_SCANNED = 100;

    /** Prepares the i-th step. */
    @FunctionalInterface
    interface Writer {
        void write(int i, Operation step);
    }

    private final KeyModel model;
    private final Plan plan;
    private final KeyChoice distribution;
    private final int thread;
    private final SplittableRandom random;
    private final IntSupplier any;
    private final IntSupplier turn;
    private final Workload workload;

    private OperationGenerator(
            Workload workload, Plan plan, KeyChoice distribution, KeyModel model, int thread, long seed) {
        this.workload = workload;
        this.plan = plan;
        this.distribution = distribution;
        this.model = model;
        this.thread = thread;
        this.random = new SplittableRandom(seed ^ Keys.mix(workload.id().hashCode() * 1_000L + thread));
        this.any = distribution.in(workload).numbers((int) workload.keysOutOf(plan.count()), random);
        this.turn = distribution.in(workload).numbers(ownEntries(), random);
    }

    /**
     * Returns a thread's script. In {@code readwhilewriting}, the thread numbered after the last reader is the writer.
     */
    static Writer of(Workload workload, Plan plan, KeyChoice distribution, KeyModel model, int thread, long seed) {
        return new OperationGenerator(workload, plan, distribution, model, thread, seed).writer();
    }

    private Writer writer() {
        return switch (workload) {
            case FILLSEQ -> (i, step) -> model.put(step, model.itemAt((long) i * plan.threads() + thread));
            case FILLRANDOM, FILLSYNC, FILLSYNC1, FILLSYNC4, FILLSYNC16 -> (i, step) -> model.put(step, own(i));
            case OVERWRITE -> overwriting();
            case DELETERANDOM -> {
                Keys order = orderOfOwn();
                yield (i, step) -> model.delete(step, own((int) order.permuted(i)));
            }
            case READRANDOM, READHOT -> (i, step) -> model.get(step, any.getAsInt(), true);
            case READMISSING -> (i, step) -> model.getMissing(step, any.getAsInt());
            case SEEKRANDOM -> (i, step) -> model.scan(step, any.getAsInt(), Workload.SEEK_ENTRIES);
            case READWHILEWRITING ->
                thread == plan.threads()
                        ? (i, step) -> model.put(step, any.getAsInt())
                        : (i, step) -> model.get(step, any.getAsInt(), false);
            case YCSB_A -> reading(50, this::put);
            case YCSB_B -> reading(95, this::put);
            case YCSB_C -> (i, step) -> get(step);
            case YCSB_D -> ycsbD();
            case YCSB_E -> ycsbE();
            case YCSB_F -> reading(50, step -> model.update(step, own(turn.getAsInt())));
            default -> throw new IllegalArgumentException("no such script: workload=" + workload);
        };
    }

    /** Overwrites every entry once, in a different order than the fill, unless the key distribution is zipfian. */
    private Writer overwriting() {
        Keys order = orderOfOwn();
        return distribution == KeyChoice.ZIPFIAN
                ? (i, step) -> put(step)
                : (i, step) -> model.put(step, own((int) order.permuted(i)));
    }

    private Keys orderOfOwn() {
        return new Keys(ownEntries(), plan.seed() + workload.id().hashCode());
    }

    private int ownEntries() {
        return (int) Math.max(1, plan.shareOf(plan.count(), thread));
    }

    @FunctionalInterface
    private interface Other {
        void write(Operation step);
    }

    private Writer reading(int percent, Other other) {
        return (i, step) -> {
            if (random.nextInt(100) < percent) {
                get(step);
            } else {
                other.write(step);
            }
        };
    }

    /**
     * YCSB D. Each thread reads only its own recent inserts, because the progress of other threads depends on the
     * store.
     */
    private Writer ycsbD() {
        return (i, step) -> {
            if (random.nextInt(100) >= 95 && model.insert(step, thread)) {
                return;
            }
            int latest = model.turnsOf(thread) - 1;
            model.get(step, own(latest - turn.getAsInt()), true);
        };
    }

    private Writer ycsbE() {
        return (i, step) -> {
            if (random.nextInt(100) < 95 || !model.insert(step, thread)) {
                model.scan(step, any.getAsInt(), random.nextInt(1, MAX_SCANNED + 1));
            }
        };
    }

    private void get(Operation step) {
        int item = any.getAsInt();
        model.get(step, item, item % plan.threads() == thread);
    }

    private void put(Operation step) {
        model.put(step, own(turn.getAsInt()));
    }

    private int own(int index) {
        return index * plan.threads() + thread;
    }
}
