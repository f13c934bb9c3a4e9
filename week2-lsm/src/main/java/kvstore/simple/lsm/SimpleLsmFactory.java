package kvstore.simple.lsm;

import java.io.IOException;
import java.util.concurrent.Executor;
import kvstore.directory.DataDirectory;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.adapter.StoreFactory;
import kvstore.simple.log.WriteAheadLog;
import org.jspecify.annotations.Nullable;

/** Assembles an LSM tree with a stack of tables. */
public final class SimpleLsmFactory implements StoreFactory {
    private final @Nullable Executor executor;

    public SimpleLsmFactory() {
        this(null);
    }

    /** Creates a factory whose stores flush on the executor, or on the writer's thread if that is {@code null}. */
    public SimpleLsmFactory(@Nullable Executor executor) {
        this.executor = executor;
    }

    @Override
    public String name() {
        return "simple-lsm";
    }

    @Override
    public SimpleStore newStore(DataDirectory directory, WriteAheadLog log, long memtableBytes) throws IOException {
        return Trees.create(directory, log, _ -> new TableStack(directory), memtableBytes, executor);
    }
}
