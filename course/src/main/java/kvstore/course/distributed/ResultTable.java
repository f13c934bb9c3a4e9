package kvstore.course.distributed;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import kvstore.bench.report.Estimate;
import kvstore.bench.report.Sample;
import kvstore.course.distributed.Ledger.Loss;
import kvstore.course.distributed.WeekResult.Fault;
import org.jspecify.annotations.Nullable;

/** Formats the results as a table of 80 columns. More than four weeks continue in a second table. */
final class ResultTable {
    private static final int LABEL_WIDTH = 24;
    private static final int CELL_WIDTH = 13;
    private static final int WEEKS_PER_TABLE = 4;
    private static final String UNKNOWN = "–";

    private static final String LEGEND = String.format(
            Locale.ROOT,
            """
            Values have %d bytes. Messages include requests, replies and heartbeats.
            Times: the median of %d rounds or %d faults, and the largest deviation from it.
            A lost write was acknowledged, but was absent or wrong when it was read back.
            Needs an operator: a write failed for %d seconds, or with elections for %d.
            A dash: not measured.
            """,
            Ledger.VALUE_BYTES,
            Experiment.ROUNDS,
            Experiment.FAULT_ROUNDS,
            Experiment.OUTAGE_TIMEOUT.toSeconds(),
            Experiment.FAILOVER_TIMEOUT.toSeconds());

    private final List<WeekResult> weeks;
    private final UnaryOperator<String> style;
    private final StringBuilder text = new StringBuilder();

    private ResultTable(List<WeekResult> weeks, UnaryOperator<String> style) {
        this.weeks = weeks;
        this.style = style;
    }

    /** @param style replaces the symbols that the terminal lacks */
    static String of(List<WeekResult> weeks, UnaryOperator<String> style) {
        StringBuilder tables = new StringBuilder();
        weeks.stream()
                .gather(Gatherers.windowFixed(WEEKS_PER_TABLE))
                .forEach(some -> tables.append(new ResultTable(some, style).table()));
        tables.append(LEGEND);
        for (int week = 1; week < weeks.size(); week++) {
            new WeekTradeOff(weeks.get(week), weeks.get(week - 1))
                    .lines()
                    .forEach(line -> tables.append(style.apply(line)).append('\n'));
        }
        return tables.toString();
    }

    private String table() {
        row("", week -> week.name);
        row("processes", week -> number("%d", week.processes));
        row("put, µs", week -> estimate(week.putMicros));
        row("get, µs", week -> estimate(week.getMicros));
        row("puts/s, " + Experiment.CLIENTS + " clients", week -> estimate(week.putsPerSecond));
        row("fsyncs per write", week -> number("%.1f", week.fsyncsPerWrite));
        row("messages per write", week -> number("%.1f", week.messagesPerWrite));
        row(
                "largest share of keys",
                week -> number("%.0f %%", week.largestShare == null ? null : 100 * week.largestShare));
        row("writes lost, no fault", week -> loss(week.withoutFault));
        fault("leading process killed", week -> week.killed);
        fault("its disk lost as well", week -> week.diskLost);
        return text + "\n";
    }

    private void fault(String title, Function<WeekResult, @Nullable Fault> kind) {
        text.append('\n');
        faultRow(title, kind, fault -> fault.victims().getFirst());
        faultRow("  writes lost", kind, fault -> loss(fault.loss()));
        faultRow(
                "  writes resume, ms",
                kind,
                fault -> fault.operator() == null ? estimate(fault.outageMillis()) : "needs an operator");
        faultRow("  operator's action", kind, fault -> fault.operator() == null ? "none" : fault.operator());
    }

    private void faultRow(String label, Function<WeekResult, @Nullable Fault> kind, Function<Fault, String> cell) {
        row(label, week -> Optional.ofNullable(kind.apply(week)).map(cell).orElse(UNKNOWN));
    }

    /** Appends a row. A cell that is too wide moves its last word to a second line. */
    private void row(String label, Function<WeekResult, String> cell) {
        StringBuilder first =
                new StringBuilder(String.format(Locale.ROOT, "%-" + LABEL_WIDTH + "s", style.apply(label)));
        StringBuilder second = new StringBuilder(" ".repeat(LABEL_WIDTH));
        for (WeekResult week : weeks) {
            String words = style.apply(cell.apply(week));
            int cut = words.length() > CELL_WIDTH && words.contains(" ") ? words.lastIndexOf(' ') : words.length();
            first.append(aligned(words.substring(0, cut)));
            second.append(aligned(words.substring(cut).strip()));
        }
        text.append(first).append('\n');
        if (!second.toString().isBlank()) {
            text.append(second.toString().stripTrailing()).append('\n');
        }
    }

    private static String aligned(String cell) {
        return String.format(Locale.ROOT, " %" + CELL_WIDTH + "s", cell);
    }

    private static String number(String format, @Nullable Number value) {
        return value == null ? UNKNOWN : String.format(Locale.ROOT, format, value);
    }

    private static String estimate(List<Double> rounds) {
        return rounds.isEmpty()
                ? UNKNOWN
                : Estimate.of(Sample.of(rounds, value -> value)).toString();
    }

    private static String loss(@Nullable Loss loss) {
        if (loss == null) {
            return UNKNOWN;
        }
        boolean isTotal = loss.lost() == loss.acknowledged();
        return (isTotal ? "all " : number("%,d of ", loss.lost())) + number("%,d", loss.acknowledged());
    }
}
