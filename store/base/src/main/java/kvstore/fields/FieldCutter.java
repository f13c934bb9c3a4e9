package kvstore.fields;

import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.CorruptionException;
import org.jspecify.annotations.Nullable;

/**
 * Splits a file into consecutive fields. Each field starts where the previous one ended, so there are no gaps or
 * overlaps.
 *
 * <p>{@link #judge} and {@link #remark} annotate an offset in advance; the annotation is attached to the field that
 * later covers that offset.
 */
public final class FieldCutter {
    private final FieldSink sink;
    private final NavigableMap<Long, Verdict> verdicts = new TreeMap<>();
    private final NavigableMap<Long, String> remarks = new TreeMap<>();
    private long position;
    private @Nullable CorruptionException firstDamage;

    public FieldCutter(FieldSink sink) {
        this.sink = sink;
    }

    /** Returns the offset of the next field. */
    public long position() {
        return position;
    }

    /** Begins a part; see {@link FieldSink#part}. */
    public void part(String title) throws IOException {
        sink.part(title, position);
    }

    /** See {@link FieldSink#inside}. */
    public void inside(String line) throws IOException {
        sink.inside(line);
    }

    /** Attaches a verdict to the field that will cover the offset. Of several verdicts, the worst is kept. */
    public void judge(long offset, Verdict verdict) {
        verdicts.merge(offset, verdict, Verdict::or);
    }

    /** Attaches a remark, unless it is empty, to the field that will cover the offset. */
    public void remark(long offset, String words) {
        if (!words.isEmpty()) {
            remarks.put(offset, words);
        }
    }

    /** Marks the exception's offset as corrupt. {@link #finish} throws the first exception recorded. */
    public void damage(CorruptionException damage) {
        judge(damage.offset(), Verdict.damaged(damage));
        if (firstDamage == null) {
            firstDamage = damage;
        }
    }

    /** Emits a field of the given length, or nothing if the length is 0. */
    public void field(long length, String name, FieldType type) throws IOException {
        if (length != 0) {
            long end = position + length;
            Verdict verdict = Verdict.none();
            for (Verdict each = take(verdicts, end); each != null; each = take(verdicts, end)) {
                verdict = verdict.or(each);
            }
            String remark = take(remarks, end);
            Field field = new Field(position, length, name, type, remark == null ? "" : remark, verdict);
            position = end;
            sink.field(field);
        }
    }

    /** Emits a field with a remark. */
    public void field(long length, String name, FieldType type, String remark) throws IOException {
        if (length != 0) {
            remark(position, remark);
        }
        field(length, name, type);
    }

    /** Emits the unidentified bytes up to an offset as one field. */
    public void bytesTo(long offset, String name, Verdict verdict) throws IOException {
        if (offset > position) {
            judge(position, verdict);
            field(offset - position, name, FieldType.BYTES);
        }
    }

    /**
     * Emits the fields of a fixed layout, as far as the available bytes extend.
     *
     * @param available the number of bytes from the current position on; a truncated field is emitted with the bytes it
     *     has
     */
    public void fields(FixedLayout layout, long available) throws IOException {
        for (FixedLayout.Place place : layout.places()) {
            field(Math.max(0, Math.min(place.end(), available) - place.offset()), place.name(), place.type());
        }
    }

    /**
     * Finishes the file.
     *
     * @throws CorruptionException if {@link #damage} was called
     */
    public void finish() throws CorruptionException {
        if (firstDamage != null) {
            throw firstDamage;
        }
    }

    /** Removes and returns the first annotation before {@code end}, or {@code null} if there is none. */
    private static <T> @Nullable T take(NavigableMap<Long, T> said, long end) {
        Map.Entry<Long, T> first = said.isEmpty() ? null : said.firstEntry();
        if (first == null || first.getKey() >= end) {
            return null;
        }
        said.remove(first.getKey());
        return first.getValue();
    }
}
