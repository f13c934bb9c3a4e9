package kvstore.bench.growth;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Commentary for the plots, parsed from a notes file. The text under a heading such as {@code ## entries-fillrandom}
 * appears below that plot. Text before the first heading appears at the top of the page.
 */
public record GrowthNotes(String beginning, Map<String, String> byMetric) {
    private static final String HEADING = "## ";

    public static GrowthNotes parse(String text) {
        StringBuilder beginning = new StringBuilder();
        Map<String, StringBuilder> byMetric = new LinkedHashMap<>();
        StringBuilder current = beginning;
        for (String line : text.lines().toList()) {
            if (line.startsWith(HEADING)) {
                current = byMetric.computeIfAbsent(
                        line.substring(HEADING.length()).strip().toLowerCase(Locale.ROOT), id -> new StringBuilder());
            } else if (!line.startsWith("# ")) {
                current.append(line).append('\n');
            }
        }
        Map<String, String> texts = new LinkedHashMap<>();
        byMetric.forEach((id, note) -> texts.put(id, note.toString().strip()));
        return new GrowthNotes(beginning.toString().strip(), texts);
    }

    /** Returns the note for a plot, or an empty string. */
    String of(GrowthPlot plot) {
        return byMetric.getOrDefault(plot.id(), "");
    }
}
