package kvstore.production.metrics;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import kvstore.net.Durations;
import kvstore.net.http.PageServer.Page;

/** The metrics of one response to Prometheus. Not thread-safe. */
public final class Scrape {
    private final String prefix;
    private final List<MetricSnapshot> metrics = new ArrayList<>();

    /** Creates an empty response, which adds a prefix to the names of its gauges, counters and histograms. */
    public Scrape(String prefix) {
        this.prefix = prefix;
    }

    /** Adds the current metrics of a registry, under their own names. */
    public void addAll(PrometheusRegistry registry) {
        registry.scrape().forEach(metrics::add);
    }

    public void gauge(String name, String help, long value) {
        gauge(name, help, Map.of(Labels.EMPTY, value));
    }

    public void gauge(String name, String help, Map<Labels, ? extends Number> values) {
        GaugeSnapshot.Builder gauge =
                GaugeSnapshot.builder().name(prefix + name).help(help);
        values.forEach(
                (labels, value) -> gauge.dataPoint(new GaugeDataPointSnapshot(value.doubleValue(), labels, null)));
        metrics.add(gauge.build());
    }

    /** Adds a counter, whose name is given without the {@code _total} suffix. */
    public void counter(String name, String help, Map<Labels, ? extends Number> values) {
        CounterSnapshot.Builder counter =
                CounterSnapshot.builder().name(prefix + name).help(help);
        values.forEach((labels, value) ->
                counter.dataPoint(new CounterDataPointSnapshot(value.doubleValue(), labels, null, 0)));
        metrics.add(counter.build());
    }

    /** Adds a histogram. The durations of each label set are summed. */
    public void histogram(String name, String help, Map<Labels, List<Durations>> values) {
        HistogramSnapshot.Builder histogram =
                HistogramSnapshot.builder().name(prefix + name).help(help);
        values.forEach((labels, all) -> {
            long[] counts = new long[Durations.boundsSeconds().length];
            all.stream().map(Durations::counts).forEach(some -> Arrays.setAll(counts, i -> counts[i] + some[i]));
            histogram.dataPoint(HistogramDataPointSnapshot.builder()
                    .labels(labels)
                    .classicHistogramBuckets(ClassicHistogramBuckets.of(Durations.boundsSeconds(), counts))
                    .sum(all.stream().mapToDouble(Durations::sumSeconds).sum())
                    .build());
        });
        metrics.add(histogram.build());
    }

    /** Returns the metrics in Prometheus' text format. */
    public Page render() {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrometheusTextFormatWriter writer = PrometheusTextFormatWriter.create();
        try {
            writer.write(text, new MetricSnapshots(metrics));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Page(200, writer.getContentType(), text.toString(StandardCharsets.UTF_8));
    }
}
