package kvstore.bench.growth;

import java.util.Locale;

/** One plot: a workload's throughput over the steps. */
public record GrowthPlot(String name) {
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
        if (step >= 1 << 20 && step % (1 << 20) == 0) {
            return String.format(Locale.ROOT, "%.0f Mi", step / (1 << 20));
        }
        if (step >= 1 << 10 && step % (1 << 10) == 0) {
            return String.format(Locale.ROOT, "%.0f Ki", step / (1 << 10));
        }
        if (step >= 1_000_000) {
            return String.format(Locale.ROOT, "%.0fM", step / 1e6);
        }
        return step >= 1_000
                ? String.format(Locale.ROOT, "%.0fk", step / 1e3)
                : String.format(Locale.ROOT, "%.0f", step);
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
