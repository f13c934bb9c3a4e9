package kvstore.course.live;

import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import kvstore.Limits;
import kvstore.StoreOptions;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.StoreFlags;
import kvstore.cli.terminal.ByteSize;
import picocli.CommandLine.Option;

/** Options shared by {@code kv view} and {@code kv watch}. */
final class LiveFlags {
    private static final int MAX_KEYS = 10_000_000;
    private static final long MAX_VALUE_BYTES = 1 << 20;
    private static final long SEED = 20_260_101;

    @Option(
            names = "--workload",
            paramLabel = "NAME",
            completionCandidates = WorkloadNames.class,
            description = "Initial workload: ${COMPLETION-CANDIDATES}. Default fillrandom.")
    String workload = "fillrandom";

    @Option(
            names = "--pace",
            paramLabel = "NAME",
            completionCandidates = PaceNames.class,
            description = "Initial pace: slow (5 operations a second, each explained), walk (200), run (2,000)"
                    + " or fast (no limit). Default run.")
    String pace = "run";

    @Option(names = "--paused", description = "Start paused.")
    boolean paused;

    @Option(names = "--num", paramLabel = "N", description = "Number of different keys. Default ${DEFAULT-VALUE}.")
    int keys = 20_000;

    @Option(names = "--value-size", paramLabel = "B", description = "Bytes per value, such as 100 or 4KB. Default 100.")
    String valueSize = "100";

    @Option(
            names = "--max-size",
            paramLabel = "SIZE",
            description = "The workload stops when the store has this size. Default 1GB.")
    String maxSize = "1GB";

    @Option(
            names = "--write",
            description = "Let the workload write to an existing store. Its keys are numbers of 16 digits.")
    boolean write;

    /** Validates these options and combines them with the store options into a session plan. */
    LivePlan plan(CommandContext context) throws IOException {
        StoreFlags flags = context.flags();
        if (keys < 1 || keys > MAX_KEYS) {
            throw new IllegalArgumentException("--num is a number from 1 to " + MAX_KEYS + ", not " + keys);
        }
        long valueBytes = ByteSize.parse(valueSize);
        if (valueBytes < 1 || valueBytes > Math.min(MAX_VALUE_BYTES, Limits.MAX_VALUE_BYTES)) {
            throw new IllegalArgumentException("--value-size is a size from 1 to " + ByteSize.exact(MAX_VALUE_BYTES)
                    + ", not " + ByteSize.exact(valueBytes));
        }
        LivePlan.Playing playing = new LivePlan.Playing(
                Controls.workload(workload),
                Controls.pace(pace),
                keys,
                (int) valueBytes,
                SEED,
                ByteSize.parse(maxSize));
        StoreOptions options = flags.storeOptions()
                .withDurability(flags.durabilityOr("interval"))
                .withMemtableBytes(flags.tuning.memtableBytesOr("256KB"));
        return flags.data == null
                ? new LivePlan(flags.engineOfNewStore(), options, null, write, playing)
                : new LivePlan(context.engine(), options, flags.directoryPath(), write, playing);
    }

    /** For help and completion. */
    static final class WorkloadNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(LiveWorkload.values()).map(LiveWorkload::id).iterator();
        }
    }

    /** For help and completion. */
    static final class PaceNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(Pace.values()).map(Pace::id).iterator();
        }
    }
}
