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
 * <p>{@link #mark} and {@link #remark} annotate an offset in advance; the annotation is attached to the field that
 * later covers that offset.
 */
public final class FieldSplitter {
    private final FieldSink sink;
    private final NavigableMap<Long, Validity> validities = new TreeMap<>();
    private final NavigableMap<Long, String> remarks = new TreeMap<>();
    private long position;
    private @Nullable CorruptionException firstDamage;

    public FieldSplitter(FieldSink sink) {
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

    /** Attaches the result of a check to the field that will cover the offset. Of several results, the worst is kept. */
    public void mark(long offset, Validity validity) {
        validities.merge(offset, validity, Validity::or);
    }

    /** Attaches a remark, unless it is empty, to the field that will cover the offset. */
    public void remark(long offset, String words) {
        if (!words.isEmpty()) {
            remarks.put(offset, words);
        }
    }

    /** Marks the exception's offset as corrupt. {@link #finish} throws the first exception recorded. */
    public void damage(CorruptionException damage) {
        mark(damage.offset(), Validity.damaged(damage));
        if (firstDamage == null) {
            firstDamage = damage;
        }
    }

    /** Emits a field of the given length, or nothing if the length is 0. */
    public void field(long length, String name, FieldType type) throws IOException {
        if (length != 0) {
            long end = position + length;
            Validity validity = Validity.none();
            for (Validity each = take(validities, end); each != null; each = take(validities, end)) {
                validity = validity.or(each);
            }
            String remark = take(remarks, end);
            Field field = new Field(position, length, name, type, remark == null ? "" : remark, validity);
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
    public void bytesTo(long offset, String name, Validity validity) throws IOException {
        if (offset > position) {
            mark(position, validity);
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
    private static <T> @Nullable T take(NavigableMap<Long, T> annotations, long end) {
        Map.Entry<Long, T> first = annotations.isEmpty() ? null : annotations.firstEntry();
        if (first == null || first.getKey() >= end) {
            return null;
        }
        annotations.remove(first.getKey());
        return first.getValue();
    }
}
