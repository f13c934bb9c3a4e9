package kvstore.lab.damage;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Outcome counts per kind of corruption, with examples of violations. */
public final class CorruptionReport {
    private static final int MAX_EXAMPLES = 20;

    private final Map<String, Map<CorruptionKind, Map<CorruptionOutcome, Long>>> counts = new LinkedHashMap<>();
    private final Set<DetectionLimit> limits = EnumSet.noneOf(DetectionLimit.class);
    private final List<String> broken = new ArrayList<>();
    private long brokenCount;

    CorruptionReport() {}

    void add(SampleStore sample, Corruption corruption, Finding finding) {
        counts.computeIfAbsent(sample.toString(), name -> new EnumMap<>(CorruptionKind.class))
                .computeIfAbsent(corruption.kind(), kind -> new EnumMap<>(CorruptionOutcome.class))
                .merge(finding.outcome(), 1L, Long::sum);
        finding.limit().ifPresent(limits::add);
        if (finding.outcome() == CorruptionOutcome.BROKEN) {
            brokenCount++;
            if (broken.size() < MAX_EXAMPLES) {
                broken.add(sample + ": " + corruption + ": " + finding.why());
            }
        }
    }

    /** Returns the number of corruptions with the given outcome. */
    public long count(CorruptionOutcome outcome) {
        return outcome == CorruptionOutcome.BROKEN
                ? brokenCount
                : cells().mapToLong(cell -> cell.getOrDefault(outcome, 0L)).sum();
    }

    /** Returns the number of corruptions of the given kind. */
    public long count(CorruptionKind kind) {
        return counts.values().stream()
                .map(kinds -> kinds.getOrDefault(kind, Map.of()))
                .flatMap(cell -> cell.values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    /** Returns the known detection limits that were encountered. */
    public Set<DetectionLimit> limits() {
        return Set.copyOf(limits);
    }

    /** Describes the first violations: sample, corruption and observed behavior. */
    public List<String> broken() {
        return List.copyOf(broken);
    }

    /** Formats the counts as a text table. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        counts.forEach((sample, kinds) -> kinds.forEach((kind, cell) ->
                lines.add(String.format(Locale.ROOT, "%-14s %-24s %s", sample, kind.title(), words(cell)))));
        Map<CorruptionOutcome, Long> all = new EnumMap<>(CorruptionOutcome.class);
        for (CorruptionOutcome outcome : CorruptionOutcome.values()) {
            all.put(outcome, count(outcome));
        }
        lines.add(String.format(
                Locale.ROOT, "%-14s %-24s %s", "all", count(CorruptionKind.FLIPPED) + " flips among them", words(all)));
        return lines;
    }

    private static String words(Map<CorruptionOutcome, Long> cell) {
        List<String> words = new ArrayList<>();
        cell.forEach((outcome, count) -> words.add(count + " " + outcome.title()));
        return String.join(", ", words);
    }

    private Stream<Map<CorruptionOutcome, Long>> cells() {
        return counts.values().stream().flatMap(kinds -> kinds.values().stream());
    }
}
