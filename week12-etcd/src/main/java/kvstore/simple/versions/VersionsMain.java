package kvstore.simple.versions;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.Durability;
import kvstore.io.RealDisk;
import kvstore.simple.adapter.ManagedStore;
import kvstore.simple.leveled.SimpleLeveledFactory;
import kvstore.simple.server.Server;

/** The process of a multi-version server, on the engine of week 3. It needs no shutdown, because it fsyncs each write. */
public final class VersionsMain {
    /** Small, so that a short experiment causes flushes and compactions. */
    private static final int MEMTABLE_BYTES = 64 << 10;

    private VersionsMain() {}

    public static void main(String[] args) throws IOException {
        if (args.length != 2) {
            throw new IllegalArgumentException("usage: VersionsMain DIRECTORY PORT");
        }
        ManagedStore engine = ManagedStore.open(
                new SimpleLeveledFactory(), Path.of(args[0]), RealDisk.instance(), MEMTABLE_BYTES, Durability.SYNC);
        Server.start(Integer.parseInt(args[1]), new VersionCommands(new VersionedStore(engine)));
    }
}
