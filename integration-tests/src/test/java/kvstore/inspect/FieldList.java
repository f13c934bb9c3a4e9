package kvstore.inspect;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kvstore.fields.Field;
import kvstore.fields.FieldSink;
import kvstore.fields.Validity;

/** Collects the fields of an in-memory file, and checks that they are contiguous. */
public final class FieldList implements FieldSink {
    private final byte[] bytes;
    private final List<String> lines = new ArrayList<>();
    private final List<Validity> validities = new ArrayList<>();
    private long end;

    public FieldList(byte[] bytes) {
        this.bytes = bytes;
    }

    @Override
    public void part(String title, long offset) {
        require(offset == end, "the part " + title + " begins at " + offset);
        lines.add(title);
    }

    @Override
    public void field(Field field) {
        require(field.offset() == end && field.end() <= bytes.length, "there is " + field);
        end = field.end();
        byte[] of = Arrays.copyOfRange(bytes, (int) field.offset(), (int) field.end());
        validities.add(field.validity());
        lines.add(field.name() + " " + field.type().show(of, of.length) + " " + field.note() + field.validity());
    }

    @Override
    public void inside(String line) {
        lines.add(line);
    }

    /** Checks that the fields cover the file. Call after parsing has finished. */
    public void requireWhole() {
        require(end == bytes.length, "the fields end, of a file of " + bytes.length + " bytes");
    }

    /** Returns the parts and fields with their descriptions. */
    public List<String> lines() {
        return lines;
    }

    public Validity.Kind worst() {
        return validities.stream()
                .map(Validity::kind)
                .max(Validity.Kind::compareTo)
                .orElse(Validity.Kind.NONE);
    }

    private void require(boolean condition, String what) {
        if (!condition) {
            throw new AssertionError(
                    "at offset " + end + ", where the field before ends, " + what + "\n" + String.join("\n", lines));
        }
    }
}
