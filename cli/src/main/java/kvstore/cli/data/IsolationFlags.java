package kvstore.cli.data;

import java.io.IOException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.store.ScanIsolation;
import picocli.CommandLine.Option;

/** The isolation of {@code kv export}, {@code kv scan} and {@code kv count}. */
final class IsolationFlags {
    @Option(
            names = "--per-server",
            description = "With --sharded: read each server at its own instant, instead of failing if keys change."
                    + " With --data: read one shard.")
    boolean perServer;

    KeyValueStore open(CommandContext context) throws IOException {
        return perServer ? context.openStoreOrShardToRead() : context.openToRead();
    }

    Cursor scan(CommandContext context, KeyValueStore store, KeyRange range, boolean reverse) throws IOException {
        return of(context).open(store, range, reader -> reverse ? reader.scanReverse(range) : reader.scan(range));
    }

    ScanIsolation of(CommandContext context) {
        ScanIsolation isolation = context.scanIsolation();
        return perServer && isolation == ScanIsolation.DOUBLE_COLLECT ? ScanIsolation.DIRECT : isolation;
    }
}
