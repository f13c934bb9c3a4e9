package kvstore.serializable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Reader;
import kvstore.StoreTransaction;
import kvstore.serializable.Operation.Append;
import kvstore.serializable.Operation.Read;
import org.jspecify.annotations.Nullable;

/**
 * List operations on a few adjacent keys. A list is stored as comma-separated numbers.
 *
 * @param tagged whether the keys share a hash tag and therefore a shard, as {@code {7}0} to {@code {7}7} do; otherwise
 *     they are {@code (7)0} to {@code (7)7}
 */
record KeyGroup(String prefix, int number, boolean tagged) {
    /** At most 9, so that the indexes and the end of the last range are single digits. */
    static final int SIZE = 8;

    Read get(Reader reader, int index) throws IOException {
        return new Read(key(index), decode(reader.get(bytes(index))));
    }

    /** The store has no append operation, so this reads the list and writes it back. */
    List<Operation> append(StoreTransaction transaction, int index, long value) throws IOException {
        Read before = get(transaction, index);
        String list = Stream.concat(before.values().stream(), Stream.of(value))
                .map(String::valueOf)
                .collect(joining(","));
        transaction.put(bytes(index), list.getBytes(UTF_8));
        return List.of(before, new Append(key(index), value));
    }

    /**
     * Scans the keys from {@code from} to before {@code to}, and stops after {@code limit} entries. A key that the scan
     * skipped counts as a read of an empty list, which makes a phantom an ordinary anti-dependency.
     */
    List<Operation> scan(Reader reader, int from, int to, boolean reverse, int limit) throws IOException {
        List<String> expected = new ArrayList<>();
        for (int i = from; i < to; i++) {
            expected.add(key(reverse ? from + to - 1 - i : i));
        }
        List<Operation> reads = new ArrayList<>();
        KeyRange range = KeyRange.of(bytes(from), bytes(to));
        try (Cursor cursor = reverse ? reader.scanReverse(range) : reader.scan(range)) {
            for (int found = 0; found < limit; found++) {
                if (!cursor.next()) {
                    addAbsent(expected.subList(reads.size(), expected.size()), reads);
                    break;
                }
                String key = new String(cursor.key(), UTF_8);
                int position = expected.indexOf(key);
                if (position < reads.size()) {
                    throw new AssertionError("a scan of " + expected + " returned " + key + " after " + reads);
                }
                addAbsent(expected.subList(reads.size(), position), reads);
                reads.add(new Read(key, decode(cursor.value())));
            }
        }
        return reads;
    }

    private static void addAbsent(List<String> keys, List<Operation> reads) {
        keys.forEach(key -> reads.add(new Read(key, List.of())));
    }

    static byte[] encode(long value) {
        return Long.toString(value).getBytes(UTF_8);
    }

    private static List<Long> decode(byte @Nullable [] value) {
        return value == null
                ? List.of()
                : Arrays.stream(new String(value, UTF_8).split(",", -1))
                        .map(Long::valueOf)
                        .toList();
    }

    String key(int index) {
        return prefix + (tagged ? "{" + number + "}" : "(" + number + ")") + index;
    }

    byte[] bytes(int index) {
        return key(index).getBytes(UTF_8);
    }
}
