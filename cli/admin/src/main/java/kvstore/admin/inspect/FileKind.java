package kvstore.admin.inspect;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import kvstore.CorruptionException;
import kvstore.directory.FileNames;
import kvstore.fields.FieldSink;
import kvstore.fields.FieldSplitter;
import kvstore.fields.Validity;
import kvstore.files.TextFields;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import kvstore.net.resp.CommandFields;
import kvstore.net.resp.ReplyFields;
import kvstore.sstable.SsTableFields;
import kvstore.sstable.SsTableInspector;
import kvstore.table.BlockTable;
import kvstore.table.BlockTableFields;
import kvstore.table.BlockTableInspector;
import kvstore.wal.LogFields;
import kvstore.wal.LogInspector;

/** The file types that {@code kv inspect} supports, each with its detection rules and its field parser. */
@SuppressWarnings("ImmutableEnumChecker") // the functions are stateless
public enum FileKind {
    MANIFEST(
            "manifest, a log of edits",
            (disk, path, file) -> false,
            FileNames.MANIFEST::equals,
            (disk, path, file, sink) -> LogFields.split(path, file, sink)),
    LOG(
            "log",
            (disk, path, file) -> LogInspector.recognises(disk, path),
            name -> name.equals(FileNames.LOG)
                    || FileNames.sealedLogNumber(name).isPresent(),
            (disk, path, file, sink) -> LogFields.split(path, file, sink)),
    TABLE_1(
            "sorted table, format 1",
            (disk, path, file) -> SsTableInspector.recognises(disk, path),
            name -> false,
            SsTableFields::split),
    TABLE_2(
            "sorted table, format 2",
            (disk, path, file) -> BlockTableInspector.recognises(disk, path) && !BlockTable.isPartitioned(file),
            name -> false,
            BlockTableFields::split),
    TABLE_3(
            "sorted table, format 3",
            (disk, path, file) -> BlockTable.isPartitioned(file),
            name -> false,
            BlockTableFields::split),
    COMPRESSED_TABLE(
            "compressed table of week3",
            (disk, path, file) -> CompressedTableFields.recognises(file),
            name -> false,
            (disk, path, file, sink) -> CompressedTableFields.split(path, file, sink)),
    STORE(
            "the name of the engine",
            (disk, path, file) -> TextFields.isStore(file),
            FileNames.STORE::equals,
            TextFields::splitStore),
    INVENTORY(
            "inventory",
            (disk, path, file) -> TextFields.isInventory(file),
            FileNames.INVENTORY::equals,
            TextFields::splitInventory),
    CLOCK("clock", (disk, path, file) -> TextFields.isClock(file), FileNames.CLOCK::equals, TextFields::splitClock),
    REPLICATION(
            "state of replication",
            (disk, path, file) -> TextFields.isReplication(file),
            name -> false,
            (disk, path, file, sink) -> TextFields.splitReplication(path, file, sink)),
    SIMPLE_MANIFEST(
            "manifest of week3",
            (disk, path, file) -> TextFields.isSimpleManifest(file),
            name -> false,
            (disk, path, file, sink) -> TextFields.splitSimpleManifest(path, file, sink)),
    LOCK(
            "lock",
            (disk, path, file) -> false,
            FileNames.LOCK::equals,
            (disk, path, file, sink) -> TextFields.splitLock(file, sink)),

    /** A capture of the commands that a client sent to a Redis server. */
    COMMANDS(
            "commands for a Redis server",
            (disk, path, file) -> false,
            name -> name.endsWith(".commands"),
            (disk, path, file, sink) -> CommandFields.split(path, file, sink)),

    /** A capture of a Redis server's replies. */
    REPLIES(
            "replies of a Redis server",
            (disk, path, file) -> false,
            name -> name.endsWith(".replies"),
            (disk, path, file, sink) -> ReplyFields.split(path, file, sink)),

    /** A file that has a table's name but no valid footer. */
    BROKEN_TABLE(
            "sorted table without its end",
            (disk, path, file) -> false,
            name -> FileNames.tableNumber(name).isPresent(),
            FileKind::splitBroken);

    @FunctionalInterface
    private interface Recogniser {
        boolean recognises(Disk disk, Path path, ReadFile file) throws IOException;
    }

    @FunctionalInterface
    private interface Cutting {
        Validity split(Disk disk, Path path, ReadFile file, FieldSink sink) throws IOException;
    }

    private final String title;
    private final Recogniser bytes;
    private final Predicate<String> names;
    private final Cutting cutting;

    FileKind(String title, Recogniser bytes, Predicate<String> names, Cutting cutting) {
        this.title = title;
        this.bytes = bytes;
        this.names = names;
        this.cutting = cutting;
    }

    /**
     * Detects a file's type from its first or last bytes, falling back to its name. Only the name distinguishes a
     * manifest from a log.
     */
    public static Optional<FileKind> of(Disk disk, Path path, ReadFile file) throws IOException {
        String name = String.valueOf(path.getFileName());
        Optional<FileKind> byName =
                Arrays.stream(values()).filter(kind -> kind.names.test(name)).findFirst();
        for (FileKind kind : values()) {
            if (kind.bytes.recognises(disk, path, file)) {
                return kind == LOG && byName.equals(Optional.of(MANIFEST)) ? byName : Optional.of(kind);
            }
        }
        return byName;
    }

    /** Returns the display name, such as {@code log}. */
    public String title() {
        return title;
    }

    /**
     * Parses a file into fields.
     *
     * @return the validity of the whole file
     * @throws CorruptionException if the file is corrupt; thrown after all parsable fields have been emitted
     */
    public Validity split(Disk disk, Path path, ReadFile file, FieldSink sink) throws IOException {
        return cutting.split(disk, path, file, sink);
    }

    /** Emits the file as one opaque field, because a table cannot be parsed without its footer. */
    private static Validity splitBroken(Disk disk, Path path, ReadFile file, FieldSink sink) throws IOException {
        long size = file.size();
        FieldSplitter splitter = new FieldSplitter(sink);
        splitter.part("bytes of a table whose end is missing");
        splitter.damage(new CorruptionException(
                path,
                Math.max(0, size - Integer.BYTES),
                "a table's magic number, the letters KVST, KVT2 or KVTZ",
                "another end"));
        splitter.bytesTo(size, "bytes", Validity.none());
        splitter.finish();
        return Validity.none();
    }
}
