package kvstore.simple.lsm;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import kvstore.directory.DataDirectory;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.log.WriteAheadLog;
import org.jspecify.annotations.Nullable;

/** Chooses between {@link SimpleLsm} and {@link BackgroundLsm}, for the engines of weeks 2 and 3. */
public final class Trees {
    /** Does the work at once, on the thread that requests it. */
    private static final Executor CALLER = Runnable::run;

    private final DataDirectory directory;
    private final WriteAheadLog log;
    private final Function<Executor, Tables> tables;
    private final long memtableLimit;

    private Trees(DataDirectory directory, WriteAheadLog log, Function<Executor, Tables> tables, long memtableLimit) {
        this.directory = directory;
        this.log = log;
        this.tables = tables;
        this.memtableLimit = memtableLimit;
    }

    /**
     * Creates a tree.
     *
     * @param tables creates the tables, given the executor of their compactions
     * @param executor runs the background work; {@code null} if the setting {@code background} is off
     */
    public static SimpleStore create(
            DataDirectory directory,
            WriteAheadLog log,
            Function<Executor, Tables> tables,
            long memtableLimit,
            @Nullable Executor executor)
            throws IOException {
        Trees trees = new Trees(directory, log, tables, memtableLimit);
        if (!new SealedLogs(directory).names().isEmpty()) {
            // A crash has interrupted a background flush. SimpleLsm would not replay its log.
            return trees.background(executor == null ? CALLER : executor);
        }
        return executor == null ? trees.simple() : trees.withBackgroundWork(executor);
    }

    /** Returns the tree of an engine whose setting {@code background} is on, as it is by default. */
    private SimpleStore withBackgroundWork(Executor executor) {
        // exercise week2/simple-switch
        return background(executor);
        // exercise ends
    }

    private SimpleStore simple() {
        return new SimpleLsm(log, tables.apply(CALLER), memtableLimit);
    }

    private SimpleStore background(Executor executor) {
        return new BackgroundLsm(directory, log, tables.apply(executor), memtableLimit, executor);
    }
}
