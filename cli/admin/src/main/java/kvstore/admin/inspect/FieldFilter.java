package kvstore.admin.inspect;

import java.io.IOException;
import kvstore.fields.Field;
import kvstore.fields.FieldSink;
import org.jspecify.annotations.Nullable;

/** A filter that forwards the selected parts of a file, and counts all parts and fields. */
public final class FieldFilter implements FieldSink {
    private final FieldSink next;
    private final long from;
    private final long most;
    private long parts;
    private long shown;
    private long fields;
    private boolean passes;

    /** The title of the current part, held back until its first field in range. */
    private @Nullable String title;

    private long titleOffset;

    /**
     * @param from forwarding starts with the field that contains this offset
     * @param most the maximum number of parts to forward
     */
    public FieldFilter(FieldSink next, long from, long most) {
        this.next = next;
        this.from = from;
        this.most = most;
    }

    @Override
    public void part(String newTitle, long offset) {
        parts++;
        title = newTitle;
        titleOffset = offset;
        passes = false;
    }

    @Override
    public void field(Field field) throws IOException {
        fields++;
        if (title != null && field.end() > from) {
            passes = shown < most;
            if (passes) {
                shown++;
                next.part(title, titleOffset);
            }
            title = null;
        }
        if (passes) {
            next.field(field);
        }
    }

    @Override
    public void inside(String line) throws IOException {
        if (passes) {
            next.inside(line);
        }
    }

    /** Returns whether the last field was forwarded. */
    boolean passes() {
        return passes;
    }

    public long parts() {
        return parts;
    }

    public long fields() {
        return fields;
    }

    /** Returns the number of parts forwarded. */
    public long shown() {
        return shown;
    }
}
