package kvstore.admin.doctor;

import static kvstore.cli.command.FlagGroup.CACHE_SIZE;
import static kvstore.cli.command.FlagGroup.COMPRESSION;
import static kvstore.cli.command.FlagGroup.ENGINE;
import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.MEMTABLE_SIZE;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import kvstore.StoreOptions;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Engines;
import kvstore.cli.command.StoreFlags;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.Style;
import kvstore.clock.ClockReset;
import kvstore.directory.DataDirectory;
import kvstore.replication.Standbys;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv doctor}. */
@Command(
        name = "doctor",
        description = "Checks Java, the terminal, the store's directory and its disk.",
        footer = {
            "",
            "To measure the disk, it writes a small file, calls fsync and removes the file. Without --reset-clock, it "
                    + "changes nothing else, and also works while the store is open.",
            "Exit status: 0 no problems, or only notes; 1 warnings; 3 the store is corrupt; 4 a store"
                    + " cannot currently run here."
        })
@Uses({LOCATION, ENGINE, MEMTABLE_SIZE, CACHE_SIZE, COMPRESSION})
public final class DoctorCommand extends Subcommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description = "The store's directory, which need not exist. Default: that of --data.")
    @Nullable
    String directory;

    @Option(names = "--json", description = "Print one JSON object.")
    boolean json;

    @Option(
            names = "--reset-clock",
            description =
                    "First set the clock of the closed store to the machine's, if they differ. Keys keep"
                            + " their remaining TTL. A server whose clock was ahead then issues lower versions and fencing tokens.")
    boolean resetClock;

    public DoctorCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        StoreFlags flags = context.flags();
        Path path = directory == null ? flags.directoryPath() : Path.of(directory);
        if (path.toString().isEmpty()) {
            throw new IllegalArgumentException("doctor needs the name of a directory: kv doctor DIR");
        }
        if (resetClock) {
            resetClock(path, flags.storeOptions());
        }
        DoctorReport found = DoctorReport.of(
                context.environment(),
                path,
                flags.engineOfNewStore().name(),
                flags.requiredEngine().isPresent(),
                flags.storeOptions());
        if (json) {
            context.out().println(FindingsJson.of(found));
        } else {
            Style style = flags.style();
            for (String line : FindingsText.of(found)) {
                context.out().println(style.text(line));
            }
        }
        return found.worst().status();
    }

    private void resetClock(Path path, StoreOptions options) throws IOException {
        Optional<String> engine = DataDirectory.engineOf(path, options.disk());
        // Open the store only if its clock differs. Stores of cluster nodes have no CLOCK file and are never opened.
        if (engine.isEmpty() || !ClockReset.isNeeded(path, options)) {
            context.note("kv: " + path + " has no store whose clock is ahead; nothing was reset");
            return;
        }
        Standbys.requireLeader(path, options.disk());
        ClockReset.Result result = ClockReset.run(Engines.named(engine.get()), path, options);
        context.note("kv: set the store's clock " + (result.ahead().isNegative() ? "forward" : "back") + " by "
                + result.ahead().abs().toSeconds() + " s; expired keys deleted: " + result.deleted()
                + ", deadlines moved: " + result.moved());
    }
}
