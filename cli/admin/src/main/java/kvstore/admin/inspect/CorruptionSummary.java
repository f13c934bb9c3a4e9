package kvstore.admin.inspect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.fields.Field;
import kvstore.fields.FieldSink;
import kvstore.fields.Validity;

/** A first pass that collects a file's corrupt and lost fields, inside and outside the selection, before rendering. */
final class CorruptionSummary implements FieldSink {
    private static final int MAX = 20;

    private final FieldFilter selection;
    private final List<Wrong> wrong = new ArrayList<>();
    private long wrongFields;

    /**
     * A corrupt or lost field.
     *
     * @param shown whether its part is in the selection
     */
    record Wrong(Field field, boolean shown) {}

    CorruptionSummary(long from, long parts) {
        this.selection = new FieldFilter(new Nothing(), from, parts);
    }

    /** Returns the selection that will be rendered. */
    FieldFilter selection() {
        return selection;
    }

    @Override
    public void part(String title, long offset) {
        selection.part(title, offset);
    }

    @Override
    public void field(Field field) throws IOException {
        selection.field(field);
        if (field.validity().kind().compareTo(Validity.Kind.SOUND) > 0) {
            wrongFields++;
            if (wrong.size() < MAX) {
                wrong.add(new Wrong(field, selection.passes()));
            }
        }
    }

    @Override
    public void inside(String line) {}

    /** Returns the first corrupt or lost fields, up to a limit. */
    List<Wrong> wrong() {
        return wrong;
    }

    /** Returns the number of such fields beyond the limit. */
    long more() {
        return wrongFields - wrong.size();
    }

    /** Discards the selected fields, because the first pass renders nothing. */
    private static final class Nothing implements FieldSink {
        @Override
        public void part(String title, long offset) {}

        @Override
        public void field(Field field) {}

        @Override
        public void inside(String line) {}
    }
}
