package kvstore.bench.parts;

import java.util.List;
import java.util.Locale;

/**
 * The results of the component microbenchmarks, rendered as Markdown.
 *
 * @param command the command line as typed
 * @param machine a description of the machine and the JVM
 */
record PartsReport(String command, String machine, List<ComponentResult> figures, List<RetainedBytes> retained) {
    /**
     * Renders the page.
     *
     * @param notes commentary on the results; may be empty
     */
    String markdown(String notes) {
        StringBuilder page = new StringBuilder("# The parts, one by one\n\n");
        page.append("Made by `").append(command).append("` (JMH, one fork, `-prof gc`). ");
        page.append(machine)
                .append(". \"Bytes allocated\" are for one operation or entry. Keys have 16 bytes, values 100.\n\n");
        if (!retained.isEmpty()) {
            page.append("## Bytes of an entry\n\n");
            page.append("What full maps hold of the heap, for one entry; key and value are 116 of it.\n\n");
            retained(page);
            page.append('\n');
        }
        page.append("## Figures\n\n");
        rows(page, figures);
        page.append('\n');
        if (!notes.isBlank()) {
            page.append("## Notes\n\n").append(notes.strip()).append('\n');
        }
        return page.toString().stripTrailing() + "\n";
    }

    /** Renders the results as a section of the published results page. */
    String section(String caption) {
        StringBuilder page = new StringBuilder("## Parts\n\n");
        page.append(
                "Single parts of the engines, measured with JMH. Keys have 16 bytes, values 100. \"Bytes allocated\" are those of one"
                        + " operation or entry. The error is half the width of the 99.9 % confidence interval."
                        + " An iteration ends before the first periodic fsync, so the `Interval` rows exclude its cost.\n\n");
        rows(page, figures);
        page.append("\n### Bytes of an entry\n\n");
        page.append(
                "Memory of an entry in a full memtable, and in the JDK's map. Its key and value are 116 bytes of it.\n\n");
        retained(page);
        return page.append('\n').append(caption).append('\n').toString();
    }

    private void retained(StringBuilder page) {
        page.append("| entries | memtable | ConcurrentSkipListMap | ratio | beside key and value |\n");
        page.append("|---:|---:|---:|---:|---:|\n");
        for (RetainedBytes bytes : retained) {
            page.append(String.format(
                    Locale.ROOT,
                    "| %,d | %.1f | %.1f | %.2f | %.2f |%n",
                    bytes.entries(),
                    bytes.memtable(),
                    bytes.jdkMap(),
                    bytes.ratio(),
                    bytes.ratioBesidePayload()));
        }
    }

    private static void rows(StringBuilder page, List<ComponentResult> results) {
        page.append("| part | entries | threads | score | error | unit | bytes allocated |\n");
        page.append("|---|---:|---:|---:|---:|---|---:|\n");
        for (ComponentResult metric : results) {
            page.append(String.format(
                    Locale.ROOT,
                    "| %s | %s | %d | %,.1f | ± %,.1f | %s | %,.1f |%n",
                    metric.part(),
                    metric.entries() == 0 ? "" : String.format(Locale.ROOT, "%,d", metric.entries()),
                    metric.threads(),
                    metric.score(),
                    metric.error(),
                    metric.unit(),
                    metric.allocated()));
        }
    }
}
