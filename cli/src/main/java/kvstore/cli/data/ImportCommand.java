package kvstore.cli.data;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ProgressDisplay;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.transfer.EntrySource;
import kvstore.cli.transfer.Importer;
import kvstore.cli.transfer.PrefetchedSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kv import FILE}. */
@Command(
        name = "import",
        description = "Imports entries from a text or CSV file.",
        footer = {
            "",
            "Reads the line formats of 'kv export' and 'kv scan': a JSON object,"
                    + " {\"key\":\"…\",\"value\":\"…\"} with key_b64 and value_b64 for bytes that are not UTF-8, or"
                    + " key, tab, value (see 'kv scan --help' for the escapes).",
            "",
            "For a CSV file, choose the columns, unless they are called key and value:",
            "  kv import users.csv --key id --value name",
            "  kv import users.csv --key id                 the whole row as JSON",
            "  kv import pairs.csv --format csv --no-header",
            "",
            "A gzip file is decompressed automatically. An invalid line or row stops the import with exit"
                    + " status 2; the entries before it remain in the store."
        })
@Uses(STORE)
public final class ImportCommand extends Subcommand {
    @Parameters(paramLabel = "FILE", description = "The file; - reads standard input.")
    String file = "";

    @Mixin
    ImportFlags flags = new ImportFlags();

    public ImportCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        boolean standardInput = file.equals("-");
        try (InputStream in = standardInput ? context.environment().in() : open(Path.of(file))) {
            // Start reading before opening the store, so that a wrong file name or format creates no store.
            EntrySource entries = PrefetchedSource.of(flags.open(in, file));
            OptionalLong size = standardInput || !Files.isRegularFile(Path.of(file))
                    ? OptionalLong.empty()
                    : OptionalLong.of(Files.size(Path.of(file)));
            long imported;
            long staying;
            long expired;
            try (KeyValueStore store = context.open();
                    ProgressDisplay progress = new ProgressDisplay(context, "import", size)) {
                Importer importer = new Importer(store, progress);
                imported = importer.run(entries);
                staying = importer.staying();
                expired = importer.expired();
            }
            context.note("kv: imported " + imported + (imported == 1 ? " entry" : " entries"));
            if (staying > 0) {
                context.note("kv: " + staying
                        + " of them had a TTL, which this server does not support: they will not expire");
            }
            if (expired > 0) {
                context.note("kv: skipped " + expired + (expired == 1 ? " entry" : " entries")
                        + " whose deadline has passed");
            }
            entries.remarks().forEach(remark -> context.note("kv: " + remark));
        }
        return ExitStatus.DONE;
    }

    /** Rejects directories: Java can open one, and the read then fails with a message that lacks the path. */
    private static InputStream open(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new FileSystemException(file.toString(), null, "is a directory, not a file");
        }
        // The stream of a channel seeks in available(), which a pipe cannot. Its errors are more specific, though.
        boolean isPipeOrDevice = Files.isReadable(file) && !Files.isRegularFile(file);
        return isPipeOrDevice ? new FileInputStream(file.toFile()) : Files.newInputStream(file);
    }
}
