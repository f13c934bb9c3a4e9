package kvstore.cli.data;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.zip.ZipException;
import kvstore.KeyValueStore;
import kvstore.base.Reasons;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ProgressDisplay;
import kvstore.cli.command.ScratchDirectory;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.transfer.EntrySource;
import kvstore.cli.transfer.Importer;
import kvstore.cli.transfer.PrefetchedSource;
import kvstore.cli.transfer.TextFile;
import kvstore.cli.transfer.csv.StrayQuoteException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kv import FILE}. */
@Command(
        name = "import",
        description = "Imports entries from a table or JSON lines.",
        footer = {
            "",
            "Reads the JSON lines of 'kv export': {\"key\":\"…\",\"value\":\"…\"}, with key_b64 and value_b64 for"
                    + " bytes that are not UTF-8. The output of 'kv scan' needs --format lines.",
            "",
            "For a CSV or TSV table, choose the columns, unless they are called key and value:",
            "  kv import users.csv --key id --value name",
            "  kv import users.csv --key id                 the whole row as JSON",
            "  kv import pairs.tsv --no-header",
            "",
            "gzip is decompressed. Invalid or ambiguous input gives exit status 2, and nothing is"
                    + " imported. JSON lines and --format lines from a pipe are imported up to the invalid line."
        })
@Uses(STORE)
public final class ImportCommand extends Subcommand {
    @Parameters(paramLabel = "FILE", description = "The file; - reads standard input.")
    String file = "";

    @Mixin
    ImportFlags flags = new ImportFlags();

    private Sink sink = this::write;

    /** Receives the entries of a file, and its size in bytes if that is known. */
    @FunctionalInterface
    public interface Sink {
        void accept(EntrySource entries, OptionalLong size) throws IOException;
    }

    public ImportCommand(CommandContext context) {
        super(context);
    }

    /** Reads a file exactly as the command does, but opens no store. */
    public static void read(CommandContext context, String file, ImportFlags flags, Sink sink) throws IOException {
        ImportCommand command = new ImportCommand(context);
        command.file = file;
        command.flags = flags;
        command.sink = sink;
        command.call();
    }

    @Override
    public Integer call() throws IOException {
        flags.check();
        Charset encoding = flags.charset();
        boolean standardInput = file.equals("-");
        if (!standardInput && Files.isRegularFile(Path.of(file))) {
            importFile(Path.of(file), encoding);
        } else {
            try (InputStream in = standardInput ? context.environment().in() : open(Path.of(file))) {
                importPipe(new TextFile(in, encoding));
            } catch (ZipException | EOFException e) {
                throw corruptGzip(e);
            }
        }
        return ExitStatus.DONE;
    }

    /** Checks the whole file before the store is opened. */
    private void importFile(Path path, Charset encoding) throws IOException {
        try (SeekableByteChannel channel = Files.newByteChannel(path)) {
            InputStream in = Channels.newInputStream(channel);
            try {
                Importer.check(flags.entries(new TextFile(in, encoding)));
            } catch (ZipException | EOFException e) {
                throw corruptGzip(e);
            } catch (IllegalArgumentException e) {
                if (!(e.getCause() instanceof StrayQuoteException)) {
                    throw e;
                }
                flags.quotes = false;
                importFile(path, encoding);
                context.note("kv: quotes were imported as text, because some enclose no cell");
                return;
            }
            channel.position(0);
            sink.accept(flags.entries(new TextFile(in, encoding)), OptionalLong.of(channel.size()));
        }
    }

    /**
     * A late row can show that a table was misread, so a table is copied and checked first. Each line of the other
     * formats stands alone, so they are streamed, and a transfer between stores needs no temporary space.
     */
    private void importPipe(TextFile pipe) throws IOException {
        if (!flags.isTable(pipe)) {
            sink.accept(PrefetchedSource.of(flags.entries(pipe)), OptionalLong.empty());
            return;
        }
        try (ScratchDirectory scratch = ScratchDirectory.create(context)) {
            Path copy = scratch.path().resolve("table");
            try {
                Files.copy(pipe.text(), copy);
            } catch (ZipException | EOFException e) {
                throw corruptGzip(e);
            } catch (IOException e) {
                throw new IOException(
                        "cannot copy the table to " + scratch.path() + ": " + Reasons.of(e)
                                + "; import a file, or set TMPDIR to another directory",
                        e);
            }
            importFile(copy, StandardCharsets.UTF_8);
        }
    }

    private static IllegalArgumentException corruptGzip(IOException cause) {
        return new IllegalArgumentException(
                "the gzip file is corrupt or truncated, or has other bytes at its end; 'gzip -t' checks it;"
                        + " nothing was imported",
                cause);
    }

    private void write(EntrySource entries, OptionalLong size) throws IOException {
        long imported;
        Importer importer;
        try (KeyValueStore store = context.open();
                ProgressDisplay progress = new ProgressDisplay(context, "import", size)) {
            importer = new Importer(store, progress, size.isPresent());
            imported = importer.run(entries);
            importer.flushIfLarge();
        }
        context.note("kv: imported " + imported + (imported == 1 ? " entry" : " entries"));
        importer.repeatedKeys().ifPresent(remark -> context.note("kv: " + remark));
        long expired = importer.expired();
        if (expired > 0) {
            context.note(
                    "kv: skipped " + expired + (expired == 1 ? " entry" : " entries") + " whose deadline has passed");
        }
        entries.remark().ifPresent(remark -> context.note("kv: " + remark));
    }

    /** Rejects directories: Java can open one, and the read then fails with a message that lacks the path. */
    private static InputStream open(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new FileSystemException(file.toString(), null, "is a directory, not a file");
        }
        // The stream of a channel seeks in available(), which a pipe cannot. Its errors are more specific, though.
        return Files.isReadable(file) ? new FileInputStream(file.toFile()) : Files.newInputStream(file);
    }
}
