package kvstore.fields;

import java.util.ArrayList;
import java.util.List;

/**
 * A sequence of fields at fixed offsets, such as a header. It is built from the offset constants that the format's
 * reader and writer use, and the builder rejects gaps and overlaps.
 */
public final class FixedLayout {
    /** @param offset relative to the start of the layout */
    record Place(int offset, String name, FieldType type) {
        int end() {
            return offset + type.width();
        }
    }

    private final List<Place> places;
    private final int byteSize;

    private FixedLayout(List<Place> places, int byteSize) {
        this.places = List.copyOf(places);
        this.byteSize = byteSize;
    }

    List<Place> places() {
        return places;
    }

    /** Returns the total size of the fields. */
    public int byteSize() {
        return byteSize;
    }

    public static Builder builder() {
        return new Builder();
    }

    /** A builder that accepts fields in offset order. */
    public static final class Builder {
        private final List<Place> places = new ArrayList<>();
        private int end;

        private Builder() {}

        public Builder field(int offset, String name, FieldType type) {
            require(offset == end && type.width() > 0, name, offset);
            places.add(new Place(offset, name, type));
            end = offset + type.width();
            return this;
        }

        /**
         * Builds the layout.
         *
         * @param byteSize the total size that the format's reader expects
         */
        public FixedLayout end(int byteSize) {
            require(byteSize == end, "the end", byteSize);
            return new FixedLayout(places, byteSize);
        }

        private void require(boolean adjoins, String name, int offset) {
            if (!adjoins) {
                throw new IllegalArgumentException(
                        name + " must start where the previous field ends: offset=" + offset + ", end=" + end);
            }
        }
    }
}
