package kvstore.bench.growth;

import java.util.List;
import java.util.Locale;

/** One plot: a workload's throughput over the steps. */
public record GrowthPlot(String name) {
    /** The workloads measured at each step, in the order of the plots. */
    static final List<String> METRICS =
            List.of("readrandom", "readhot", "readmissing", "seekrandom", "readseq", "fillrandom");

    /** Returns the ID used in notes files, such as {@code sizes-fillrandom}. */
    String id() {
        return "sizes-" + name;
    }

    public String file() {
        return id() + ".svg";
    }

    String title() {
        return name + ", more and more data";
    }

    String unit() {
        return name.equals("readseq") ? "entries a second" : "operations a second";
    }

    /** Formats a tick label of the x axis. */
    static String step(double step) {
        return step % (1 << 20) == 0 ? ((long) step >> 20) + " Mi" : ((long) step >> 10) + " Ki";
    }

    /** Formats a tick label of the throughput axis. */
    static String rate(double rate) {
        if (rate >= 1e6) {
            return String.format(Locale.ROOT, "%.0fM", rate / 1e6);
        }
        if (rate >= 1e3) {
            return String.format(Locale.ROOT, "%.0fk", rate / 1e3);
        }
        return String.format(Locale.ROOT, rate < 1 ? "%.1f" : "%.0f", rate);
    }
}
