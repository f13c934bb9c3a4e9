package kvstore.admin.inspect;

import static kvstore.cli.command.FlagGroup.MINE;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Consumer;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Style;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import kvstore.io.RealDisk;
import kvstore.sstable.SsTableInspector;
import kvstore.sstable.SsTableVerifier;
import kvstore.table.BlockTableInspector;
import kvstore.table.BlockTableVerifier;
import kvstore.wal.LogInspector;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv inspect FILE}. */
@Command(
        name = "inspect",
        description = "Shows a file of the store as text, or byte by byte.",
        footer = {
            "",
            "Also works while the store is open. The file type is detected from the first or last bytes,"
                    + " or else from the name. The whole file is always verified: exit status 3 if it is corrupt."
                    + " --hex shows the first 64 bytes of a field. --html shows the first 500 parts, unless --limit"
                    + " is given. Offsets are decimal, or hexadecimal with 0x."
        })
@Uses(MINE)
public final class InspectCommand extends Subcommand {
    /** Default limit for {@code --html}; the page for a whole large table would overwhelm a browser. */
    private static final long PARTS_OF_A_PAGE = 500;

    /** The mutually exclusive byte-level output formats. */
    static final class Form {
        @SuppressWarnings("UnusedVariable") // --hex is implied if the other two options are false
        @Option(names = "--hex", description = "Show every byte: its offset, field, value, and whether it is valid.")
        boolean hex;

        @Option(names = "--html", description = "Print a self-contained page: --html > page.html")
        boolean html;

        @Option(names = "--json", description = "Print a line of JSON for each field.")
        boolean json;
    }

    @ArgGroup
    @Nullable
    Form form;

    @Option(names = "--from", paramLabel = "OFFSET", description = "Start at this byte.")
    @Nullable
    String from;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Show at most N parts: records, entries, blocks, headers.")
    @Nullable
    Long limit;

    @Option(names = "--full", description = "With --hex or --json: show long keys and values completely.")
    boolean full;

    @Parameters(
            paramLabel = "FILE",
            description =
                    "A log, such as data/wal.log, a table, such as data/sstable_0.db, or another file of the store.")
    String file = "";

    public InspectCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        Disk disk = RealDisk.instance();
        Path path = Path.of(file);
        if (disk.isDirectory(path)) {
            throw new FileSystemException(file, null, "is a directory; name a file in it, such as wal.log");
        }
        if (disk.exists(path) && !Files.isRegularFile(path)) { // may be readable only once, or endless
            throw new FileSystemException(
                    file, null, "is a pipe, a device or a socket; copy its contents into a regular file");
        }
        try (ReadFile open = disk.openRead(path)) {
            FileKind kind = FileKind.of(disk, path, open).orElseThrow(() -> unknown(path, open));
            if (form == null) {
                require(
                        from == null && limit == null && !full,
                        "--from, --limit and --full require --hex, --html or --json");
            }
            try {
                show(disk, path, open, kind);
            } catch (EOFException e) {
                throw new IOException(
                        path
                                + " became shorter while it was read, as a log does when it is closed; run the command again",
                        e);
            } finally {
                context.out().flush(); // print the partial output before any error message
            }
        } catch (NoSuchFileException e) {
            throw missing(path, e);
        }
        return ExitStatus.DONE;
    }

    /** Explains a missing file: an open store renames full logs and deletes obsolete files at any time. */
    private static IOException missing(Path path, NoSuchFileException failure) {
        boolean mayComeBack = FileNames.isData(String.valueOf(path.getFileName()))
                && Files.exists(path.resolveSibling(FileNames.STORE));
        return mayComeBack
                ? new IOException(
                        "there is no file " + path + " at this moment: a store that is being written to renames and "
                                + "removes files; list the directory and retry",
                        failure)
                : failure;
    }

    private void show(Disk disk, Path path, ReadFile open, FileKind kind) throws IOException {
        Inspection inspection = new Inspection(disk, path, open, kind, context.out());
        if (form == null) {
            describe(disk, path, open, kind, inspection);
        } else if (form.html) {
            require(
                    !context.environment().terminals().out(),
                    "a page is for a browser, not for a terminal: kv inspect " + file + " --html > page.html");
            inspection.page(extent(PARTS_OF_A_PAGE));
        } else if (form.json) {
            inspection.json(extent(Long.MAX_VALUE));
        } else {
            inspection.dump(extent(Long.MAX_VALUE), look());
        }
    }

    /**
     * Prints a textual description of a log or table, and dumps other files. A table's description continues past
     * corruption, so the table is verified afterwards to set the exit status.
     */
    private void describe(Disk disk, Path path, ReadFile open, FileKind kind, Inspection inspection)
            throws IOException {
        try {
            Consumer<String> lines = this::print;
            switch (kind) {
                case LOG, MANIFEST -> LogInspector.describe(disk, path, lines);
                case TABLE_1 -> {
                    SsTableInspector.describe(disk, path, lines);
                    SsTableVerifier.verify(disk, path);
                }
                case TABLE_2, TABLE_3 -> {
                    BlockTableInspector.describe(disk, path, lines);
                    BlockTableVerifier.verify(disk, path);
                }
                case COMPRESSED_TABLE -> CompressedTableFields.describe(path, open, lines);
                case STORE, INVENTORY, CLOCK, REPLICATION, SIMPLE_MANIFEST, LOCK, BROKEN_TABLE, COMMANDS, REPLIES ->
                    inspection.dump(extent(Long.MAX_VALUE), look());
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Inspection.Extent extent(long defaultLimit) {
        long parts = limit == null ? defaultLimit : limit;
        require(parts >= 0, "--limit must be 0 or more, not " + parts);
        return new Inspection.Extent(offset(), parts, full);
    }

    private long offset() {
        if (from == null) {
            return 0;
        }
        try {
            long offset = Long.decode(from.replaceFirst("^0+(?=[0-9])", ""));
            require(offset >= 0, "--from must be 0 or more, not " + from);
            return offset;
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("--from is an offset such as 1010 or 0x3F2, not '" + from + "'", e);
        }
    }

    private HexDump.Look look() {
        boolean ascii = context.flags().style() == Style.PLAIN;
        return new HexDump.Look(ascii, context.environment().showsColours());
    }

    private static IllegalArgumentException unknown(Path path, ReadFile open) {
        String name = String.valueOf(path.getFileName());
        if (FileNames.isLeftOver(name)) {
            return new IllegalArgumentException(path + " is an incomplete file: its contents are not meaningful,"
                    + " and the store removes it when it is opened");
        }
        return new IllegalArgumentException(path
                + (isEmpty(open) ? " is empty, and not" : " is neither a log nor a table, nor")
                + " named like another file of the store");
    }

    private static boolean isEmpty(ReadFile open) {
        try {
            return open.size() == 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private void print(String line) {
        try {
            context.out().println(Escaping.visible(line)); // some lines contain the file name
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
