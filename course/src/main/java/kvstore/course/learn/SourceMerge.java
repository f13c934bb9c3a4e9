package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A three-way merge of one file of a working copy. The base and the newer version contain the reference solutions. In
 * an exercise, the student's code is kept, while a stub or a reference solution is replaced by its newer version.
 */
final class SourceMerge {
    /** A line that occurs in no text file. */
    private static final String SEPARATOR = "\0\n";

    /** Two comments and a statement. */
    private static final int STUB_LINES = 3;

    private final Exercises exercises;
    private final Set<String> extended = new LinkedHashSet<>();

    SourceMerge(Exercises exercises) {
        this.exercises = exercises;
    }

    /** The tasks that have gained code which the copy already has, in the files merged so far. */
    Set<String> extended() {
        return extended;
    }

    /** Returns the merged text, which may have conflict markers. All texts are {@link Baseline#read raw}. */
    String of(String name, String base, String own, String newer) throws IOException {
        Layout layout = Layout.of(own).equals(Layout.of(base)) ? Layout.of(newer) : Layout.of(own);
        String from = Layout.normalize(base);
        String mine = Layout.normalize(own);
        String to = Layout.normalize(newer);
        if (!name.endsWith(".java")) {
            String byLines = LineMerge.of(from, mine, to);
            return layout.apply(
                    name.endsWith("/" + Checksums.POM) && !mine.equals(from)
                            ? PomMerge.of(from, mine, to).orElse(byLines)
                            : byLines);
        }
        Aligned aligned = align(from, mine, to);
        String alignedFrom = aligned.base();
        String alignedTo = aligned.newer();
        String merged = Imports.merge(alignedFrom, mine, alignedTo, to);
        if (merged.contains(LineMerge.CONFLICT) && Signatures.STUB.matcher(from).find()) {
            merged = Imports.merge(separateBodies(alignedFrom), separateBodies(mine), separateBodies(alignedTo), to)
                    .replace(SEPARATOR, "");
        }
        return layout.apply(merged);
    }

    /** Without markers, our signature and the student's body are adjacent lines, whose changes would conflict. */
    private static String separateBodies(String source) {
        return source.replace("{\n", "{\n" + SEPARATOR);
    }

    private record Aligned(String base, String newer) {}

    /** Rewrites the exercises in the base and the newer version, so that they cannot conflict with the copy's. */
    private Aligned align(String base, String own, String newer) throws IOException {
        List<Part> inBase = Part.in(exercises.week(), base);
        List<Part> inOwn = Part.in(exercises.week(), own);
        List<Part> inNewer = Part.in(exercises.week(), newer);
        Map<Part, Part> successors = Part.pair(inBase, inNewer);
        Map<Part, List<String>> baseBodies = new HashMap<>();
        Map<Part, List<String>> newerBodies = new HashMap<>();
        Map<Part, Part> marked = Part.pair(inBase, inOwn);
        successors.forEach((part, successor) -> {
            if (!marked.containsKey(part) && !Layout.contains(Exercises.lines(own), part.body())) {
                newerBodies.put(successor, part.body()); // the student's code has replaced the markers too
            }
        });
        for (Map.Entry<Part, Part> pair : marked.entrySet()) {
            Part part = pair.getKey();
            Part mine = pair.getValue();
            Part successor = successors.get(part);
            boolean isUnstarted = isStub(mine) || Flaw.isUntouched(part, mine);
            // A solution without a successor stays an edit, so its removal is a conflict.
            if (isUnstarted || (successor != null && !mine.hasBodyOf(part))) {
                baseBodies.put(part, mine.body());
                if (successor != null) {
                    newerBodies.put(successor, isUnstarted ? stub(successor, inNewer) : mine.body());
                }
            }
        }
        for (Task task : exercises.tasks()) {
            List<Part> added = ofTask(task, inNewer).stream()
                    .filter(part -> !successors.containsValue(part))
                    .toList();
            List<Part> mine = ofTask(task, inOwn);
            boolean isUnstarted = ofTask(task, inBase).isEmpty()
                    ? startsAsStub(task, added, base, inOwn)
                    : !mine.isEmpty() && mine.stream().allMatch(this::isStub);
            if (isUnstarted) {
                for (Part part : added) {
                    newerBodies.put(part, stub(part, inNewer));
                }
            } else if (!added.isEmpty()) {
                extended.add(task.name());
            }
        }
        return new Aligned(Part.replace(base, baseBodies), Part.replace(newer, newerBodies));
    }

    /**
     * Returns whether an exercise that is new in a file begins unsolved. It does not if the file had its code before. A
     * placeholder would also take a feature away from solutions that were written when other exercises included it.
     */
    private boolean startsAsStub(Task task, List<Part> added, String base, List<Part> inOwn) {
        return task.placeholders().isEmpty()
                ? !task.optional()
                        && added.stream().noneMatch(part -> Layout.contains(Exercises.lines(base), part.body()))
                : inOwn.stream().allMatch(this::isStub);
    }

    private boolean isStub(Part part) {
        boolean isPlaceholder = part.body().size() == STUB_LINES
                && exercises.tasks().stream()
                        .filter(task -> task.name().equals(part.task())
                                && !task.placeholders().isEmpty())
                        .anyMatch(task -> task.hasStubIn(exercises.week(), String.join("\n", part.body())));
        return isPlaceholder || part.isStub();
    }

    private static List<Part> ofTask(Task task, List<Part> parts) {
        return parts.stream().filter(part -> part.task().equals(task.name())).toList();
    }

    private List<String> stub(Part part, List<Part> inFile) throws IOException {
        Task task = exercises.named(part.task());
        return exercises
                .stub(task, ofTask(task, inFile).indexOf(part), part.region().indentation())
                .stream()
                .map(Baseline::encode)
                .toList();
    }

    /** Returns whether a file differs from its base in more than its layout and its stubs. */
    boolean isEdited(String base, String own) throws IOException {
        String mine = Layout.normalize(own);
        return !Imports.addsNothing(align(Layout.normalize(base), mine, "").base(), mine);
    }

    /** Carries over only the solutions, for a file whose base is unknown. Empty if the markers do not correspond. */
    Optional<String> withoutBase(String name, String own, String initial) throws IOException {
        List<String> lines = new ArrayList<>(Exercises.lines(own));
        for (Task task : exercises.tasks()) {
            List<List<String>> parts = exercises.solution(task).stream()
                    .filter(part -> part.file().equals(name))
                    .map(Solution::lines)
                    .toList();
            if (Markers.addMissing(exercises.week(), task.name(), parts, lines)) {
                extended.add(task.name());
            }
        }
        Optional<String> merged = SolutionMerge.of(exercises.week(), String.join("\n", lines), initial);
        return merged.isEmpty() && exercises.week() == Week.WEEK7 ? byMethod(name, own) : merged;
    }

    /**
     * Puts each solution into the region of its method, and keeps our code in all others. Week 7's methods have moved
     * between exercises, so their markers do not correspond. Empty if a solution has no such region.
     */
    private Optional<String> byMethod(String name, String own) throws IOException {
        String ours = Files.readString(exercises.origins().path(name));
        List<Part> places = Part.in(exercises.week(), ours);
        Map<Part, List<String>> bodies = new HashMap<>();
        StringBuilder solutions = new StringBuilder();
        for (Part mine : Part.in(exercises.week(), Layout.normalize(own))) {
            Optional<Part> place = places.stream()
                    .filter(part -> part.signature().equals(mine.signature()) && !bodies.containsKey(part))
                    .findFirst();
            if (place.isEmpty()) {
                return Optional.empty();
            }
            bodies.put(place.get(), isStub(mine) ? stub(place.get(), places) : mine.body());
            solutions.append(String.join("\n", mine.body())).append('\n');
        }
        if (bodies.isEmpty()) {
            return Optional.empty();
        }
        places.stream().filter(part -> !bodies.containsKey(part)).forEach(part -> extended.add(part.task()));
        return Optional.of(SolutionMerge.withDependencies(own, Part.replace(ours, bodies), solutions.toString()));
    }
}
