package kvstore.cli.data;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ProgressDisplay;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.store.ShardedBatches;
import kvstore.cli.terminal.AtomicFile;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Output;
import kvstore.cli.transfer.ExportedDeadline;
import kvstore.cli.transfer.JsonLine;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv export FILE}. */
@Command(
        name = "export",
        description = "Exports every entry as a line of JSON, for 'kv import'.",
        footer = {
            "",
            "A key that expires has its deadline in expires_at_ms, so an old export revives no expired key.",
            "",
            "The file appears, or is replaced, when the export is complete. A new file has mode 600, and a "
                    + "replaced one keeps its owner and permissions. If FILE is a symbolic link, its target is replaced. Pipes and devices are written to "
                    + "directly."
        })
@Uses(STORE)
public final class ExportCommand extends Subcommand {
    private static final int REPORT_EVERY = 1000;

    /** The endings by which other programs would misread an export. */
    private static final Pattern OTHER_FORMAT = Pattern.compile(
            "\\.(csv|tsv|xlsx?|ods|xml|ya?ml|sql|sqlite3?|rdb|parquet|avro|zip|7z|tar|tgz|zstd?|xz|bz2|lz4)(\\.gz)?$",
            Pattern.CASE_INSENSITIVE);

    @Parameters(paramLabel = "FILE", description = "The file; *.gz is compressed, and - is standard output.")
    String file = "";

    @Option(names = "--deadlines", hidden = true, description = "The default.")
    boolean deadlines;

    @Option(names = "--without-etcd", description = "Export a cluster without the keys of its etcd API.")
    boolean withoutEtcd;

    @Mixin
    IsolationFlags isolation = new IsolationFlags();

    public ExportCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        if (file.isEmpty()) {
            throw new IllegalArgumentException("export needs the name of a file: kv export FILE, or - for a pipe");
        }
        Matcher ending = OTHER_FORMAT.matcher(file);
        if (ending.find()) {
            throw new IllegalArgumentException("export writes JSON lines, not " + ending.group(1)
                    + "; end the name in .jsonl or .jsonl.gz, or pipe 'kv export -' to a converter");
        }
        long exported;
        try (KeyValueStore store = isolation.open(context)) {
            if (!withoutEtcd && store instanceof ShardedBatches remote && remote.mayHaveEtcd()) {
                requireNoEtcd();
            }
            exported = file.equals("-") ? write(store, context.out()) : writeFile(store, Path.of(file));
        }
        context.note("kv: exported " + exported + (exported == 1 ? " entry" : " entries"));
        return ExitStatus.DONE;
    }

    private void requireNoEtcd() throws IOException {
        EtcdProbe probe = ServiceLoader.load(EtcdProbe.class).findFirst().orElseThrow();
        try {
            if (probe.hasEtcd(
                    context.flags().server().orElseThrow(), context.flags().login())) {
                throw new IllegalArgumentException("this cluster has the etcd API, whose keys an export would omit;"
                        + " 'kv backup' copies everything, and --without-etcd exports the other keys");
            }
        } catch (RefusedException e) {
            if (e.reason() != Reason.DENIED) {
                throw e;
            }
            throw new IllegalArgumentException(
                    "this cluster may have the etcd API, whose keys an export would omit; 'kv backup' copies everything,"
                            + " and --without-etcd exports the other keys",
                    e);
        }
    }

    private long writeFile(KeyValueStore store, Path target) throws IOException {
        long[] exported = new long[1];
        AtomicFile.Content entries = out -> exported[0] = write(store, out);
        AtomicFile.writePrivate(
                target, file.toLowerCase(Locale.ROOT).endsWith(".gz") ? out -> out.writeGzip(entries) : entries);
        return exported[0];
    }

    private long write(KeyValueStore store, Output out) throws IOException {
        long exported = 0;
        Instant start = Instant.now();
        try (Cursor cursor = isolation.scan(context, store, KeyRange.all(), false);
                ProgressDisplay progress = new ProgressDisplay(context, "export", OptionalLong.empty())) {
            while (cursor.next()) {
                out.write(JsonLine.encode(cursor.key(), cursor.value(), ExportedDeadline.of(cursor, start)));
                exported++;
                if (exported % REPORT_EVERY == 0) {
                    progress.at(exported, 0);
                }
            }
            progress.at(exported, 0);
        }
        out.flush();
        return exported;
    }
}
