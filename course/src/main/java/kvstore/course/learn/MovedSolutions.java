package kvstore.course.learn;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Carries solutions to another file, when an update has moved their methods or the student has renamed their file. All
 * texts are {@link Baseline#read raw}.
 */
final class MovedSolutions {
    private final Week week;

    /** Keyed by the part in the base, or in the student's file if that has no base. */
    private final Map<Part, Orphan> orphans = new LinkedHashMap<>();

    /** A solution whose file no longer has a place for it. */
    private record Orphan(String file, String source, Part own, boolean isReference) {}

    MovedSolutions(Week week) {
        this.week = week;
    }

    /** Collects the solutions that have no counterpart in the newer version of their file, which may be empty. */
    void collect(String file, String base, String own, String newer) throws IOException {
        List<Part> inBase = parts(base.isEmpty() ? own : base);
        Map<Part, Part> inOwn = Part.pair(inBase, parts(own));
        Map<Part, Part> inNewer = Part.pair(inBase, parts(newer));
        for (Part part : inBase) {
            Part mine = inOwn.get(part);
            if (mine != null && !mine.isStub() && !inNewer.containsKey(part)) {
                orphans.put(
                        part, new Orphan(file, Layout.normalize(own), mine, !base.isEmpty() && mine.hasBodyOf(part)));
            }
        }
    }

    boolean leave(String file) {
        return orphans.values().stream().anyMatch(orphan -> orphan.file.equals(file));
    }

    /** Fills the parts that are new in a merged file, and adds the imports and members that their solutions use. */
    String insert(String merged, String base, String newer) throws IOException {
        if (orphans.isEmpty()) {
            return merged;
        }
        List<Part> added = new ArrayList<>(parts(newer));
        Map<Part, Part> inMerged = Part.pair(added, parts(merged));
        added.removeAll(Part.pair(parts(base), added).values());
        Map<Part, Part> origins = Part.pair(added, orphans.keySet());
        Map<Part, List<String>> bodies = new HashMap<>();
        List<Orphan> carried = new ArrayList<>();
        for (Part part : added) {
            Orphan orphan = orphans.get(origins.get(part));
            Part place = inMerged.get(part);
            if (orphan != null && place != null) {
                bodies.put(place, orphan.isReference ? part.body() : orphan.own.body());
                if (!orphan.isReference) {
                    carried.add(orphan);
                }
            }
        }
        String text = Part.replace(Layout.normalize(merged), bodies);
        for (Orphan orphan : carried) {
            text = SolutionMerge.withDependencies(orphan.source, text, String.join("\n", orphan.own.body()));
        }
        return bodies.isEmpty() ? merged : Layout.of(merged).apply(text);
    }

    /**
     * Returns a file with the base's code in place of each solution that another file of the copy has by now, so that
     * the update can remove it. Any other solution stays, and conflicts with its removal.
     */
    String withoutCarried(String file, String own, WorkingCopy copy) throws IOException {
        if (!leave(file)) {
            return own;
        }
        List<Part> elsewhere = new ArrayList<>();
        for (String name : copy.sources()) {
            if (name.endsWith(".java") && !name.equals(file) && copy.origins().has(name)) {
                elsewhere.addAll(parts(copy.files().read(name)));
            }
        }
        Map<Part, List<String>> bodies = new HashMap<>();
        orphans.forEach((part, orphan) -> {
            if (orphan.file.equals(file) && elsewhere.stream().anyMatch(orphan.own::hasBodyOf)) {
                bodies.put(orphan.own, part.body());
            }
        });
        return Layout.of(own).apply(Part.replace(Layout.normalize(own), bodies));
    }

    private List<Part> parts(String source) throws IOException {
        return Part.in(week, Layout.normalize(source));
    }
}
