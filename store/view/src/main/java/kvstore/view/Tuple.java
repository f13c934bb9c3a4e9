package kvstore.view;

import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sequence of values with an order-preserving encoding, for composite keys and the fields of a record:
 *
 * <pre>{@code
 * StoreMap<Tuple, String> orders = StoreMap.of(store, KeySpace.named("orders"), Codec.tuples(), Codec.strings());
 * orders.put(Tuple.of("kim", 42), "tea");
 * orders.prefixMap(Tuple.of("kim")); // Kim's orders, by number
 * }</pre>
 *
 * <p>An element is a {@code byte[]}, {@link String}, {@link Long}, {@link Double}, {@link Boolean}, {@link UUID} or
 * {@link Instant}, and never {@code null}. An {@link Integer} is converted to a {@code Long}.
 *
 * <p><b>Order.</b> Tuples are ordered element by element, and a tuple precedes the longer ones that start with it.
 * Elements of different types are ordered as listed above, so all longs precede all doubles. Arrays, strings and UUIDs
 * have the order of their {@link Codec}, and the other types their natural order. {@link #descending} reverses the order of one
 * element.
 */
public final class Tuple implements Comparable<Tuple> {
    private final List<Object> elements;
    private final byte[] encoded;

    private Tuple(List<Object> elements, byte[] encoded) {
        this.elements = elements;
        this.encoded = encoded;
    }

    /**
     * Returns a tuple of the given elements. Arrays are copied.
     *
     * @throws IllegalArgumentException if an element is {@code null} or has an unsupported type
     */
    public static Tuple of(Object... elements) {
        return decode(TupleFormat.encode(elements));
    }

    /**
     * Returns an argument for {@link #of} that sorts in reverse order, such as a priority or a time with the highest first.
     * {@link #get} returns the plain element. A key or prefix matches only if the same elements are descending.
     */
    public static Object descending(Object element) {
        return new TupleFormat.Descending(element);
    }

    /** Takes ownership of the array. */
    static Tuple decode(byte[] encoded) {
        return new Tuple(TupleFormat.decode(encoded), encoded);
    }

    byte[] encode() {
        return encoded.clone();
    }

    /** Returns the number of elements. */
    public int size() {
        return elements.size();
    }

    /**
     * Returns an element, counting from 0. An array is copied.
     *
     * @throws IllegalArgumentException if the element has another type
     * @throws IndexOutOfBoundsException if the tuple has no such element
     */
    public <T> T get(int index, Class<T> type) {
        Object stored = elements.get(index);
        Object element = stored instanceof TupleFormat.Descending(Object plain) ? plain : stored;
        if (!type.isInstance(element)) {
            throw new IllegalArgumentException("the tuple's element is a "
                    + element.getClass().getSimpleName() + ", not a " + type.getSimpleName() + ": index=" + index);
        }
        return type.cast(element instanceof byte[] bytes ? bytes.clone() : element);
    }

    /** Equivalent to {@code get(index, String.class)}. */
    public String getString(int index) {
        return get(index, String.class);
    }

    /** Equivalent to {@code get(index, Long.class)}. */
    public long getLong(int index) {
        return get(index, Long.class);
    }

    @Override
    public int compareTo(Tuple other) {
        return Arrays.compareUnsigned(encoded, other.encoded);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Tuple tuple && Arrays.equals(encoded, tuple.encoded);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encoded);
    }

    /** Returns a description such as {@code ("kim", 42)}. */
    @Override
    public String toString() {
        return elements.stream().map(Tuple::describe).collect(Collectors.joining(", ", "(", ")"));
    }

    private static String describe(Object element) {
        return switch (element) {
            case String text -> '"' + text + '"';
            case byte[] bytes -> "0x" + HexFormat.of().formatHex(bytes);
            case TupleFormat.Descending(Object plain) -> "descending(" + describe(plain) + ")";
            default -> element.toString();
        };
    }
}
