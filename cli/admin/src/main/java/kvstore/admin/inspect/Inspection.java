package kvstore.admin.inspect;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import kvstore.CorruptionException;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.Output;
import kvstore.fields.FieldSink;
import kvstore.fields.Validity;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import org.jspecify.annotations.Nullable;

/** Prints the fields of one file as a hex dump, HTML or JSON. The whole file is verified even if only part is shown. */
public final class Inspection {
    private final Disk disk;
    private final Path path;
    private final ReadFile file;
    private final FileKind kind;
    private final Output out;
    private @Nullable CorruptionException damage;

    /** @param file stays open; bytes appended after this call are ignored */
    public Inspection(Disk disk, Path path, ReadFile file, FileKind kind, Output out) throws IOException {
        this.disk = disk;
        this.path = path;
        this.file = FixedSizeFile.of(file);
        this.kind = kind;
        this.out = out;
    }

    /**
     * The portion of a file to show.
     *
     * @param from an offset within the first field to show
     * @param parts the maximum number of records, entries or blocks
     * @param full whether to show all bytes of long fields
     */
    public record Extent(long from, long parts, boolean full) {}

    /** Writes an annotated hex dump. */
    public void dump(Extent extent, HexDump.Look look) throws IOException {
        FieldBytes bytes = new FieldBytes(file);
        for (String line : LineWrapper.of(look.ascii() ? HexDump.ascii(title(bytes)) : title(bytes), 80)) {
            out.println(line);
        }
        FieldFilter selection = selection(new HexDump(bytes, out, look, extent.full()), extent);
        Validity validity = cut(selection);
        out.println("");
        if (selection.shown() < selection.parts()) {
            out.println(shown(selection));
        }
        String words = "verdict: " + sentence(validity);
        for (String line : LineWrapper.of(look.ascii() ? HexDump.ascii(words) : words, 80)) {
            out.println(line);
        }
        finish();
    }

    /** Writes an HTML page. */
    public void page(Extent extent) throws IOException {
        CorruptionSummary overview = new CorruptionSummary(extent.from(), extent.parts());
        Validity validity = cut(overview);
        FieldFilter all = overview.selection();
        FieldBytes bytes = new FieldBytes(file);
        FieldsPage page = new FieldsPage(bytes, out);
        page.begin(title(bytes), validity, overview, shown(all) + ", with " + all.fields() + " fields in all");
        cut(selection(page, extent));
        page.end();
        finish();
    }

    /** Writes one JSON line per field, followed by a summary line. */
    public void json(Extent extent) throws IOException {
        FieldBytes bytes = new FieldBytes(file);
        FieldFilter selection = selection(new JsonFields(bytes, out, extent.full()), extent);
        Validity validity = cut(selection);
        JsonObject whole = new JsonObject();
        whole.addProperty("file", path.toString());
        whole.addProperty("kind", kind.title());
        whole.addProperty("bytes", bytes.fileBytes());
        whole.addProperty("parts", selection.parts());
        whole.addProperty("fields", selection.fields());
        JsonFields.addVerdict(whole, validity);
        out.println(JsonFields.GSON.toJson(whole));
        finish();
    }

    private String title(FieldBytes bytes) {
        return Escaping.visible(path.toString()) + ": " + kind.title() + ", " + bytes.fileBytes() + " bytes";
    }

    static String sentence(Validity validity) {
        return switch (validity.kind()) {
            case NONE, LOST -> validity.words();
            case SOUND -> "sound, " + validity.words();
            case DAMAGED -> "damaged " + validity.words();
        };
    }

    private static FieldFilter selection(FieldSink sink, Extent extent) {
        return new FieldFilter(sink, extent.from(), extent.parts());
    }

    private static String shown(FieldFilter selection) {
        return selection.shown() == selection.parts()
                ? selection.parts() + " parts"
                : selection.shown() + " of " + selection.parts() + " parts; --from and --limit choose";
    }

    private Validity cut(FieldSink sink) throws IOException {
        try {
            return kind.split(disk, path, file, sink);
        } catch (CorruptionException e) {
            damage = e;
            return new Validity(
                    Validity.Kind.DAMAGED,
                    "at offset " + e.offset() + String.format(Locale.ROOT, " (0x%X)", e.offset()) + ", expected "
                            + e.expected() + ", found " + e.found());
        }
    }

    private void finish() throws CorruptionException {
        if (damage != null) {
            throw damage;
        }
    }
}
