package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** Determines from the sources of a working copy which exercises the student has written. */
record CopyState(Exercises exercises, WorkingCopy copy) {
    /** Returns whether the copy has a track. The files alone decide this, so the student can also delete a track. */
    boolean hasTrack(Track track) throws IOException {
        List<Task> tasks = exercises.tasks(track);
        if (track == Track.MAIN
                || tasks.isEmpty()
                || tasks.stream()
                        .flatMap(task -> exercises.files(task).stream())
                        .anyMatch(copy.files()::exists)) {
            return true;
        }
        for (String name : copy.sources()) { // an update may have renamed all of its files
            List<Region> regions = name.endsWith(".java")
                    ? Markers.ifBalanced(exercises.week(), Exercises.lines(text(name)))
                    : List.of();
            if (regions.stream()
                    .anyMatch(region -> tasks.stream().map(Task::name).anyMatch(region.task()::equals))) {
                return true;
            }
        }
        return false;
    }

    /**
     * A method that is still a stub.
     *
     * @param name as {@code Class.method}
     * @param place as {@code file:line}
     */
    record Stub(String name, String place) {}

    /** Returns the remaining stubs of a copy with only signatures. */
    List<Stub> unwrittenMethods(List<String> names) throws IOException {
        List<Stub> methods = new ArrayList<>();
        for (String file : names) {
            List<String> lines = Exercises.lines(text(file));
            for (int i = 0; i < lines.size(); i++) {
                Matcher stub = Signatures.STUB.matcher(lines.get(i));
                if (stub.find()) {
                    methods.add(new Stub(stub.group(1), copy.shown(file) + ":" + (i + 1)));
                }
            }
        }
        return methods;
    }

    /** Returns a task's regions in a file; empty if the file's markers are unbalanced. */
    private List<Region> regionsOf(String task, String file) throws IOException {
        return Markers.ofTask(exercises.week(), task, Exercises.lines(text(file)));
    }

    /** The code that a copy has for a task. */
    enum State {
        /** At least one part is not written yet. */
        STUB,
        /** The reference solution, apart from whitespace, which the student has not typed. */
        REFERENCE,
        /** The student's code, whether it is correct or not. */
        OWN
    }

    /** Returns whose code a task has. With only signatures, it is a stub until its classes are complete. */
    State of(Task task) throws IOException {
        if (isOpen(task) || !unwrittenMethods(exercises.files(task)).isEmpty()) {
            return State.STUB;
        }
        boolean isTyped = Authorship.isLatest(copy, task, Authorship.Event.STUB);
        return !isTyped && hasReference(task) ? State.REFERENCE : State.OWN;
    }

    /** Whether the copy contains the unchanged reference solution of a task. */
    boolean hasReference(Task task) throws IOException {
        List<Solution> ours = exercises.solution(task);
        for (String file : ours.stream().map(Solution::file).distinct().toList()) {
            List<String> lines = Exercises.lines(text(file));
            List<List<String>> theirs = regionsOf(task.name(), file).stream()
                    .map(region -> Layout.ignore(region.in(lines)))
                    .toList();
            List<List<String>> expected = ours.stream()
                    .filter(solution -> solution.file().equals(file))
                    .map(solution -> Layout.ignore(solution.lines()))
                    .toList();
            if (!theirs.equals(expected)) {
                return false;
            }
        }
        return true;
    }

    /** Whether all regions of a task still contain their stubs. */
    boolean isUnchanged(Task task) throws IOException {
        for (String file : exercises.files(task)) {
            List<String> lines = Exercises.lines(text(file));
            List<Region> regions = regionsOf(task.exercise(), file);
            if (regions.isEmpty()
                    || !regions.stream()
                            .allMatch(
                                    region -> task.hasStubIn(exercises.week(), String.join("\n", region.in(lines))))) {
                return false;
            }
        }
        return true;
    }

    /** Whether any region of a task still contains its stub, or will once its file is added. */
    boolean isOpen(Task task) throws IOException {
        List<Solution> ours = exercises.solution(task);
        for (String file : ours.stream().map(Solution::file).distinct().toList()) {
            if (copy.files().exists(file)
                    ? task.hasStubIn(exercises.week(), text(file)) || Flaw.isUntouched(ours, text(file))
                    : !task.optional()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the exercises of a track's engine that are still stubs; with only signatures, the methods. */
    List<String> unwritten(Track track) throws IOException {
        List<String> names = new ArrayList<>();
        for (Task task : exercises.tasks(track)) {
            if (!task.startsWithProgram()
                    && exercises.files(task).stream().anyMatch(track::isInEngine)
                    && isOpen(task)) {
                names.add(task.name());
            }
        }
        unwrittenMethods(exercises.coreFiles().stream()
                        .filter(file -> track == Track.MAIN && track.isInEngine(file))
                        .toList())
                .forEach(stub -> names.add(stub.name()));
        return names;
    }

    /** Returns whether the student has begun any exercise of a track. */
    boolean hasStarted(Track track) throws IOException {
        if (!hasTrack(track)) {
            return false;
        }
        if (copy.isSignaturesOnly() && track == Track.MAIN) {
            Starter starter = new Starter(exercises, copy.root(), true);
            for (String name : exercises.coreFiles()) {
                if (!Arrays.equals(copy.files().unstamped(name).getBytes(ISO_8859_1), starter.source(name, Set.of()))) {
                    return true;
                }
            }
            return false;
        }
        for (Task task : exercises.tasks(track)) {
            if (task.optional() ? !hasReference(task) : !isOpen(task)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the source files that lack a marker, so that a solution cannot be inserted. */
    List<String> withoutMarkers() throws IOException {
        Set<String> unmarked = new LinkedHashSet<>();
        for (Task task : exercises.tasks()) {
            Map<String, Long> parts = exercises.solution(task).stream()
                    .collect(Collectors.groupingBy(Solution::file, LinkedHashMap::new, Collectors.counting()));
            for (Map.Entry<String, Long> part : parts.entrySet()) {
                if (copy.files().exists(part.getKey())
                        && regionsOf(task.name(), part.getKey()).size() != part.getValue()) {
                    unmarked.add(part.getKey());
                }
            }
        }
        return List.copyOf(unmarked);
    }

    private String text(String name) throws IOException {
        return Baseline.decode(copy.files().read(name));
    }
}
