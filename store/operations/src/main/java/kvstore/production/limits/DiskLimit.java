package kvstore.production.limits;

import com.google.protobuf.ByteString;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A threshold for free disk space. A non-default value is stored in the cluster setting {@code limit/NAME}. */
public enum DiskLimit {
    /** Below this threshold, the status shows a warning. */
    WARN("disk-warn", 20),
    /** Below this threshold, deletes are the only writes accepted. */
    REFUSE("disk-refuse", 5);

    /** The value that resets a limit to its default. */
    public static final String DEFAULT = "default";

    private static final Pattern VALUE =
            Pattern.compile("(\\d{1,6}(?:\\.\\d{1,3})?) ?(%|[KMGT]i?B)", Pattern.CASE_INSENSITIVE);
    private static final int MAX_PERCENT = 90;
    private static final int GIGABYTE_BITS = 30;

    private final String word;

    /** The default limit, as both a percentage and a number of gigabytes; the smaller of the two applies. */
    private final int defaultPercent;

    DiskLimit(String word, int defaultPercent) {
        this.word = word;
        this.defaultPercent = defaultPercent;
    }

    /**
     * Returns the limit with the given name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static DiskLimit named(String word) {
        return Stream.of(values())
                .filter(limit -> limit.word.equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no limit '" + word
                        + "', only disk-warn, disk-refuse, etcd-history, etcd-request-size and etcd-txn-ops;"
                        + " the other settings are replicas, rebuild-after, scrub-rate and format"));
    }

    public String word() {
        return word;
    }

    public String setting() {
        return "limit/" + word;
    }

    /**
     * Converts user input to the value of the setting.
     *
     * @throws IllegalArgumentException if the input is not a valid percentage or size
     */
    public ByteString toSetting(String typed) {
        if (typed.equals(DEFAULT)) {
            return ByteString.EMPTY;
        }
        Matcher value = VALUE.matcher(typed);
        if (!value.matches() || (value.group(2).equals("%") && Double.parseDouble(value.group(1)) > MAX_PERCENT)) {
            throw new IllegalArgumentException(word + " is how much stays free: up to " + MAX_PERCENT
                    + "%, a size such as 2GB, or 'default', not '" + typed + "'");
        }
        // The stored spelling is GB, which 'kv cluster set' prints back.
        return ByteString.copyFromUtf8(
                value.group(1) + value.group(2).toUpperCase(Locale.ROOT).replace("I", ""));
    }

    /** Returns the current value in human-readable form. */
    public String describe(Map<String, ByteString> settings) {
        ByteString value = settings.get(setting());
        return value == null
                ? defaultPercent + "% or " + defaultPercent + "GB, whichever is less"
                : value.toStringUtf8();
    }

    /** Returns the threshold in bytes for a disk of the given size. */
    long bytes(Map<String, ByteString> settings, long sizeBytes) {
        Matcher value =
                VALUE.matcher(settings.getOrDefault(setting(), ByteString.EMPTY).toStringUtf8());
        if (!value.matches()) {
            return Math.min(sizeBytes / 100 * defaultPercent, (long) defaultPercent << GIGABYTE_BITS);
        }
        double number = Double.parseDouble(value.group(1));
        String unit = value.group(2);
        return (long)
                (unit.equals("%")
                        ? sizeBytes / 100.0 * number
                        : number * (1L << (10 * (1 + "KMGT".indexOf(unit.charAt(0))))));
    }
}
