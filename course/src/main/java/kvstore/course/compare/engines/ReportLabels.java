package kvstore.course.compare.engines;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import kvstore.bench.workload.Workload;

/** Labels and number formats shared by all comparison reports. */
final class ReportLabels {
    private static final double MANY = 100;

    private ReportLabels() {}

    /** Returns the workload that a phase name belongs to. */
    static Workload workload(String metric) {
        Predicate<Workload> meant =
                workload -> metric.equals(workload.id()) || metric.equals(workload.id() + ContenderRun.WRITER);
        return Arrays.stream(Workload.values())
                .filter(meant)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no workload: figure=" + metric));
    }

    static boolean isWriter(String metric) {
        return metric.endsWith(ContenderRun.WRITER);
    }

    /** Returns a phase's title, such as {@code readwhilewriting, the writer}. */
    static String title(String metric) {
        return isWriter(metric) ? workload(metric).id() + ", the writer" : metric;
    }

    /** Returns a short description of a phase. */
    static String description(String metric) {
        return isWriter(metric)
                ? "overwrites keys until the readers finish"
                : workload(metric).description();
    }

    static String whole(double number) {
        return Double.isNaN(number) ? "–" : String.format(Locale.ROOT, "%,.0f", number);
    }

    /** Formats a number with one decimal below 100, and none from there on. */
    static String tenths(double number) {
        if (Double.isNaN(number)) {
            return "–";
        }
        return number >= MANY ? whole(number) : String.format(Locale.ROOT, "%.1f", number);
    }

    /** Formats a number with at least two significant digits down to 0.1, in at most five characters below 10 million. */
    static String brief(double number) {
        if (number >= 9_999.5) {
            return String.format(Locale.ROOT, "%.0fk", number / 1e3);
        }
        if (Double.isNaN(number) || number == 0 || number >= 9.95) {
            return whole(number);
        }
        return String.format(Locale.ROOT, number < 0.995 ? "%.2f" : "%.1f", number);
    }

    /** Formats store sizes, such as {@code 4,000 and 16,000 keys}. */
    static String sizes(List<Integer> sizes) {
        return list(sizes.stream().map(size -> whole(size)).toList()) + (sizes.equals(List.of(1)) ? " key" : " keys");
    }

    /** Formats a fraction as a percentage, such as {@code 3 %}. */
    static String percent(double part) {
        return String.format(Locale.ROOT, "%.0f %%", part * 100);
    }

    /** Formats a count with its noun: {@code 1 flush}, {@code 2 flushes}. */
    static String counted(long count, String one, String more) {
        return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? one : more);
    }

    /** Joins words as in a sentence: {@code a}; {@code a and b}; {@code a, b and c}. */
    static String list(List<String> words) {
        int last = words.size() - 1;
        return last < 1
                ? String.join("", words)
                : String.join(", ", words.subList(0, last)) + " and " + words.get(last);
    }
}
