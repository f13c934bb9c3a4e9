package kvstore.simple.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kvstore.codec.Printable;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * One step of a workload. Each value begins with the number of its step, such as {@code v7}, so that a failure message
 * shows which write a value came from.
 */
record Step(Kind kind, int number, List<KeyValue> batch, boolean sync) {
    private static final Pattern LABEL = Pattern.compile("v[0-9]+(?=\\.)");
    private static final int MAX_SHOWN_BYTES = 12;
    private static final int MAX_SHOWN_ENTRIES = 6;

    enum Kind {
        WRITE,
        FLUSH,
        COMPACT,
        REOPEN
    }

    /**
     * Parses steps that are separated by commas: {@code flush}, {@code compact}, {@code reopen}, or a batch. The batch {@code a -b!} puts
     * {@code a}, deletes {@code b}, and sets {@code sync}.
     */
    static List<Step> parse(String script, int firstNumber, int maxValueBytes, Random random) {
        List<Step> steps = new ArrayList<>();
        for (String text : script.split(", ", -1)) {
            int number = firstNumber + steps.size();
            if (List.of("flush", "compact", "reopen").contains(text)) {
                steps.add(of(Kind.valueOf(text.toUpperCase(Locale.ROOT))));
                continue;
            }
            List<KeyValue> batch = new ArrayList<>();
            for (String word : text.replace("!", "").split(" ", -1)) {
                if (word.startsWith("-")) {
                    batch.add(Fixtures.tombstone(word.substring(1)));
                } else if (!word.isEmpty()) {
                    int length = maxValueBytes / 4 + random.nextInt(maxValueBytes * 3 / 4);
                    batch.add(new KeyValue(Fixtures.bytes(word), value(number, length, random)));
                }
            }
            steps.add(new Step(Kind.WRITE, number, batch, text.endsWith("!")));
        }
        return steps;
    }

    /** Returns random steps. A batch may be empty or repeat a key, and a value may be empty or longer than 64 KiB. */
    static List<Step> random(int count, List<byte[]> keys, boolean reopens, Random random) {
        List<Step> steps = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            int choice = random.nextInt(12);
            if (choice == 0 || (choice == 1 && reopens)) {
                steps.add(of(choice == 0 ? Kind.FLUSH : Kind.REOPEN));
                continue;
            }
            List<KeyValue> batch = new ArrayList<>();
            byte[] key = keys.get(0);
            for (int i = random.nextInt(5); i > 0; i--) {
                key = random.nextInt(4) == 0 ? key : keys.get(random.nextInt(keys.size()));
                int length = random.nextInt(6) == 0 ? 0 : random.nextInt(400);
                batch.add(new KeyValue(key, random.nextInt(4) == 0 ? null : value(number, length, random)));
            }
            steps.add(new Step(Kind.WRITE, number, batch, random.nextBoolean()));
        }
        KeyValue large = new KeyValue(keys.get(0), value(count + 1, 66_000, random));
        steps.add(new Step(Kind.WRITE, count + 1, List.of(large), false));
        steps.add(of(reopens ? Kind.REOPEN : Kind.FLUSH));
        return steps;
    }

    private static Step of(Kind kind) {
        return new Step(kind, 0, List.of(), false);
    }

    /** Returns a label followed by random bytes, which no store can compress. */
    static byte[] value(int number, int length, Random random) {
        byte[] label = Fixtures.bytes("v" + number + ".");
        byte[] value = new byte[length == 0 ? 0 : Math.max(length, label.length)];
        random.nextBytes(value);
        System.arraycopy(label, 0, value, 0, Math.min(label.length, value.length));
        return value;
    }

    /** Returns the batch with new arrays, which exposes a comparison of arrays by identity. */
    List<KeyValue> copyOfBatch() {
        return batch.stream()
                .map(entry -> new KeyValue(
                        entry.key().clone(),
                        entry.value() == null ? null : entry.value().clone()))
                .toList();
    }

    static String shown(Collection<KeyValue> entries) {
        String more = entries.size() > MAX_SHOWN_ENTRIES ? ", ...]" : "]";
        return entries.stream().limit(MAX_SHOWN_ENTRIES).map(Step::shown).collect(Collectors.joining(", ", "[", more));
    }

    static String shown(KeyValue entry) {
        return shownKey(entry.key()) + (entry.isTombstone() ? " deleted" : "=" + shownValue(entry.value()));
    }

    static String shownKey(byte[] key) {
        return key.length > 0 && key.length <= MAX_SHOWN_BYTES ? Printable.of(key) : abbreviated(key);
    }

    static String shownValue(byte @Nullable [] value) {
        if (value == null) {
            return "null";
        }
        Matcher label = LABEL.matcher(new String(value, 0, Math.min(value.length, MAX_SHOWN_BYTES), ISO_8859_1));
        return label.lookingAt() ? label.group() + "(" + value.length + " B)" : abbreviated(value);
    }

    private static String abbreviated(byte[] bytes) {
        String start = Printable.of(bytes, 0, Math.min(bytes.length, MAX_SHOWN_BYTES / 2));
        return bytes.length == 0 ? "\"\"" : start + "...(" + bytes.length + " B)";
    }
}
