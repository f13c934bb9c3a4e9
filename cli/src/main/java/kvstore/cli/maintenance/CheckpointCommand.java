package kvstore.cli.maintenance;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import kvstore.CheckpointMode;
import kvstore.KeyValueStore;
import kvstore.StoreStats;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv checkpoint DIR}. */
@Command(
        name = "checkpoint",
        description = "Makes a consistent copy of the store in another directory.",
        footer = {"", "To restore a copy, replace the store's whole directory. Never mix the files of two stores."})
@Uses(STORE)
public final class CheckpointCommand extends Subcommand {
    private static final int PERCENT = 100;

    @Parameters(paramLabel = "DIR", description = "A new or empty directory.")
    String directory = "";

    @Option(
            names = "--link",
            description = "Share table files with the store through hard links instead of copying them: fast,"
                    + " and takes no space. But corruption of a shared file affects both stores.")
    boolean link;

    public CheckpointCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        if (directory.isEmpty()) {
            throw new IllegalArgumentException("checkpoint needs the name of a directory: kv checkpoint DIR");
        }
        Path target = Path.of(directory);
        try (KeyValueStore store = context.openExisting("copy")) {
            long expectedBytes = dataBytes(store.stats());
            new DelayedProgress(context, "copy", () -> PERCENT * bytesIn(target) / expectedBytes)
                    .run(() -> store.checkpoint(target, link ? CheckpointMode.HARD_LINK : CheckpointMode.COPY));
        }
        context.note("kv: a copy of " + context.flags().directory() + " is in " + directory);
        return ExitStatus.DONE;
    }

    /** Estimates the checkpoint's size in bytes; at least 1. */
    private static long dataBytes(StoreStats stats) {
        return 1
                + stats.value("table_size").orElse(0)
                + stats.value("payload_size").orElse(0);
    }

    private static long bytesIn(Path directory) {
        File[] files = directory.toFile().listFiles();
        return files == null ? 0 : Stream.of(files).mapToLong(File::length).sum();
    }
}
