package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kvstore.bench.process.ScratchDirectory;

/**
 * Finds the exercise that causes a test failure, by bisection. A test of one exercise also executes the student's code
 * of other exercises. Each probe reruns the test with the student's code for some exercises and the reference solutions
 * for the rest. The working copy is not modified.
 */
final class FaultLocator {
    /** Shorter than a check's timeout, because several probes may run into the same infinite loop. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(20);

    private final Exercises exercises;
    private final WorkingCopy copy;
    private final TestRun run;
    private final String test;

    /** The exercises for which the copy has the student's own code. */
    private final List<Task> written = new ArrayList<>();

    /** @param run the run in which {@code test} failed */
    FaultLocator(Exercises exercises, WorkingCopy copy, Track track, TestRun run, String test) throws IOException {
        this.exercises = exercises;
        this.copy = copy;
        this.run = run;
        this.test = test;
        for (Task task : exercises.tasks(track)) {
            if (!copy.state(exercises).isOpen(task) && !copy.state(exercises).hasReference(task)) {
                written.add(task);
            }
        }
    }

    /**
     * Returns the exercise or stage whose code alone makes the test fail. The result is empty if the fault is in {@code owner},
     * is outside the exercises, needs several exercises, or cannot be reproduced.
     *
     * @param owner the exercise that lists the test; empty for the final test
     */
    Optional<Task> locate(Optional<Task> owner) throws IOException, InterruptedException {
        List<Task> first =
                owner.map(Task::exercise).map(exercises::named).stream().toList();
        List<Task> suspects =
                written.stream().filter(task -> !first.contains(task)).toList();
        if (suspects.isEmpty()
                || !copy.state(exercises).withoutMarkers().isEmpty()
                || probe(first) != TestResult.Outcome.GREEN) {
            return Optional.empty();
        }
        while (suspects.size() > 1) {
            int middle = suspects.size() / 2;
            List<Task> earlier = suspects.subList(0, middle);
            suspects = probe(earlier) == TestResult.Outcome.RED ? earlier : suspects.subList(middle, suspects.size());
        }
        return probe(suspects) == TestResult.Outcome.RED ? Optional.of(stageOf(suspects.get(0))) : Optional.empty();
    }

    /** Returns the stage whose methods alone make the test fail, or else the whole exercise. */
    private Task stageOf(Task exercise) throws IOException, InterruptedException {
        for (Task stage : exercise.stages()) {
            if (!stage.methods().isEmpty() && probe(List.of(stage)) == TestResult.Outcome.RED) {
                return stage;
            }
        }
        return exercise;
    }

    /**
     * Runs the test with the student's code for {@code kept} only. Returns {@code SKIPPED} if that does not compile.
     */
    private TestResult.Outcome probe(List<Task> kept) throws IOException, InterruptedException {
        try (ScratchDirectory scratch = Compilation.scratch()) {
            List<Path> sources = new ArrayList<>();
            for (Map.Entry<String, String> file : sourcesKeeping(kept).entrySet()) {
                Path source = scratch.path().resolve(file.getKey());
                Files.createDirectories(source.getParent());
                sources.add(Files.writeString(source, file.getValue()));
            }
            Path classes = scratch.path().resolve("classes");
            if (!sources.isEmpty()
                    && !Compilation.compile(sources, run.classPath(), classes, scratch.path())
                            .isEmpty()) {
                return TestResult.Outcome.SKIPPED;
            }
            List<Path> classPath = new ArrayList<>(List.of(classes));
            classPath.addAll(run.classPath());
            return new TestRun(classPath, run.workingDirectory(), PROBE_TIMEOUT, run.properties())
                    .of(List.of(test), verdict -> {}).stream()
                            .map(TestResult::outcome)
                            .findFirst()
                            .orElse(TestResult.Outcome.SKIPPED);
        }
    }

    /** Returns the contents of the files that change when the other exercises get their reference solutions. */
    private Map<String, String> sourcesKeeping(List<Task> kept) throws IOException {
        SolutionInserter insertion = new SolutionInserter(exercises, copy);
        Map<String, String> sources = new LinkedHashMap<>();
        for (Task task : written) {
            if (!kept.contains(task)) {
                for (String file : exercises.files(task)) {
                    String text = sources.containsKey(file) ? sources.get(file) : Files.readString(copy.file(file));
                    sources.put(file, withMethodsOf(kept, text, insertion.solved(file, text, task)));
                }
            }
        }
        return sources;
    }

    /** Returns {@code solved} with the student's code from {@code own} in the methods of the kept stages. */
    private String withMethodsOf(List<Task> kept, String own, String solved) throws IOException {
        if (kept.stream().allMatch(task -> task.methods().isEmpty())) {
            return solved;
        }
        String source = Layout.normalize(solved);
        List<Part> mine = Part.in(exercises.week(), Layout.normalize(own));
        List<Part> ours = Part.in(exercises.week(), source);
        Map<Part, List<String>> bodies = new HashMap<>();
        for (int i = 0; i < ours.size(); i++) {
            Part part = ours.get(i);
            if (kept.stream().anyMatch(stage -> stage.writes(part))) {
                bodies.put(part, mine.get(i).body());
            }
        }
        return Part.replace(source, bodies);
    }
}
