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

/** Verdict counts per kind of corruption, with examples of violations. */
public final class DamageReport {
    private static final int MAX_EXAMPLES = 20;

    private final Map<String, Map<CorruptionKind, Map<Verdict, Long>>> counts = new LinkedHashMap<>();
    private final Set<DamageLimit> limits = EnumSet.noneOf(DamageLimit.class);
    private final List<String> broken = new ArrayList<>();
    private long brokenCount;

    DamageReport() {}

    void add(SampleStore specimen, Corruption injury, Finding finding) {
        counts.computeIfAbsent(specimen.toString(), name -> new EnumMap<>(CorruptionKind.class))
                .computeIfAbsent(injury.kind(), kind -> new EnumMap<>(Verdict.class))
                .merge(finding.verdict(), 1L, Long::sum);
        finding.limit().ifPresent(limits::add);
        if (finding.verdict() == Verdict.BROKEN) {
            brokenCount++;
            if (broken.size() < MAX_EXAMPLES) {
                broken.add(specimen + ": " + injury + ": " + finding.why());
            }
        }
    }

    /** Returns the number of corruptions with the given verdict. */
    public long count(Verdict verdict) {
        return verdict == Verdict.BROKEN
                ? brokenCount
                : cells().mapToLong(cell -> cell.getOrDefault(verdict, 0L)).sum();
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
    public Set<DamageLimit> limits() {
        return Set.copyOf(limits);
    }

    /** Describes the first violations: specimen, corruption and observed behavior. */
    public List<String> broken() {
        return List.copyOf(broken);
    }

    /** Formats the counts as a text table. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        counts.forEach((specimen, kinds) -> kinds.forEach((kind, cell) ->
                lines.add(String.format(Locale.ROOT, "%-14s %-24s %s", specimen, kind.title(), words(cell)))));
        Map<Verdict, Long> all = new EnumMap<>(Verdict.class);
        for (Verdict verdict : Verdict.values()) {
            all.put(verdict, count(verdict));
        }
        lines.add(String.format(
                Locale.ROOT, "%-14s %-24s %s", "all", count(CorruptionKind.FLIPPED) + " flips among them", words(all)));
        return lines;
    }

    private static String words(Map<Verdict, Long> cell) {
        List<String> words = new ArrayList<>();
        cell.forEach((verdict, count) -> words.add(count + " " + verdict.title()));
        return String.join(", ", words);
    }

    private Stream<Map<Verdict, Long>> cells() {
        return counts.values().stream().flatMap(kinds -> kinds.values().stream());
    }
}
