package kvstore.course.learn;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A three-way merge of one file of a working copy. The base and the newer version contain the reference solutions. In
 * an exercise, the student's code is kept, while a stub or a reference solution is replaced by its newer version.
 */
final class SourceMerge {
    private static final Pattern STUB =
            Pattern.compile("(?d)// .*\\.\n// Read .*\\.\nthrow new \\w+\\(\".*" + Task.NOT_DONE + "\"\\);");

    /** A line that occurs in no text file. */
    private static final String SEPARATOR = "\0\n";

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
    String of(String name, String base, String own, String newer) {
        Layout layout = Layout.of(own).equals(Layout.of(base)) ? Layout.of(newer) : Layout.of(own);
        String from = Layout.normalize(base);
        String mine = Layout.normalize(own);
        String to = Layout.normalize(newer);
        if (!name.endsWith(".java")) {
            return layout.apply(LineMerge.of(from, mine, to));
        }
        List<String> fromLines = new ArrayList<>(Exercises.lines(from));
        List<String> toLines = new ArrayList<>(Exercises.lines(to));
        if (to.contains("// exercise ")) {
            exercises.tasks().forEach(task -> align(task, fromLines, Exercises.lines(mine), toLines));
        }
        String alignedFrom = String.join("\n", fromLines);
        String alignedTo = String.join("\n", toLines);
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

    /** Rewrites a task's regions in the base and the newer version, so that they cannot conflict with the copy's. */
    private void align(Task task, List<String> base, List<String> own, List<String> newer) {
        List<Region> inBase = Markers.ofTask(exercises.week(), task.name(), base);
        List<Region> inNewer = Markers.ofTask(exercises.week(), task.name(), newer);
        List<List<String>> bodies = Markers.ofTask(exercises.week(), task.name(), own).stream()
                .map(region -> region.in(own))
                .toList();
        boolean isUnstarted = inBase.isEmpty()
                ? !task.deeper() && inNewer.stream().noneMatch(region -> Layout.contains(base, region.in(newer)))
                : !bodies.isEmpty() && bodies.stream().allMatch(SourceMerge::isStub);
        boolean corresponds = bodies.size() == inBase.size();
        // The loops run backwards, because a replacement moves the regions after it.
        if (isUnstarted) {
            for (int i = inNewer.size() - 1; i >= 0; i--) {
                inNewer.get(i).replace(newer, stub(task, inNewer.get(i)));
            }
            for (int i = inBase.size() - 1; corresponds && i >= 0; i--) {
                inBase.get(i).replace(base, bodies.get(i));
            }
        } else if (corresponds && inNewer.size() == inBase.size()) {
            for (int i = inBase.size() - 1; i >= 0; i--) {
                List<String> body = bodies.get(i);
                if (!Layout.ignore(body).equals(Layout.ignore(inBase.get(i).in(base)))) {
                    inBase.get(i).replace(base, body);
                    inNewer.get(i).replace(newer, isStub(body) ? stub(task, inNewer.get(i)) : body);
                }
            }
        } else if (inNewer.size() > inBase.size()) {
            extended.add(task.name());
        }
    }

    private List<String> stub(Task task, Region region) {
        return exercises.stub(task, region.indentation()).stream()
                .map(Baseline::encode)
                .toList();
    }

    private static boolean isStub(List<String> body) {
        return STUB.matcher(String.join("\n", Layout.ignore(body))).matches();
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
        return SolutionMerge.of(exercises.week(), String.join("\n", lines), initial);
    }
}
