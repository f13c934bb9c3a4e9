package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Regenerates the mapping from tasks to tests. Run it after changing exercises or tests: {@code -Dtest=TaskLists
 * -Dkvstore.learn.lists=week1}. It solves the tasks in order, records which tests start to pass, and updates the week's
 * file in {@code src/main/resources}. Existing tests keep their order, because students are shown the first failing
 * test; new tests are appended.
 */
class TaskLists {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @Test
    @EnabledIfSystemProperty(named = "kvstore.learn.lists", matches = ".+")
    void areWrittenAnew() throws Exception {
        Week week = Week.named(Setting.LISTS.text().orElseThrow());
        Exercises exercises = Exercises.of(week, StarterHarness.root());
        StarterHarness harness = new StarterHarness(week, directory);
        Set<String> open = new LinkedHashSet<>(exercises.names());
        List<TestResult> order = harness.verdicts(harness.compiled(exercises, open));
        Set<String> red = StarterHarness.red(order);
        Map<String, List<String>> tests = new LinkedHashMap<>();
        for (Task task : exercises.tasks()) {
            open.remove(task.name());
            Set<String> left = StarterHarness.red(harness.verdicts(harness.compiled(exercises, open)));
            Set<String> turned = new TreeSet<>(red);
            turned.removeAll(left);
            turned.removeIf(test ->
                    exercises.finalTests().contains(test) && !task.tests().contains(test));
            Set<String> broken = new TreeSet<>(left);
            broken.removeAll(red);
            tests.put(task.name(), List.copyOf(turned));
            System.out.println(task.name() + ": " + turned.size() + " turn green, " + left.size() + " left"
                    + (broken.isEmpty() ? "" : ", and these turn RED: " + broken));
            red = left;
        }
        write(week, tests);
    }

    private static void write(Week week, Map<String, List<String>> tests) throws IOException {
        Path file = StarterHarness.root().resolve("course/src/main/resources/kvstore/course/learn/" + week + ".tasks");
        Map<String, Task> before = new HashMap<>();
        TaskFile.of(week).forEach(task -> before.put("task " + task.name(), task));
        List<String> lines = new ArrayList<>();
        Task task = null; // null in the block of a stage or the final test, which is copied unchanged
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith("task ") || line.startsWith("stage ") || line.startsWith("final ")) {
                task = before.get(line);
            }
            if (task == null || !line.startsWith("  ")) {
                lines.add(line);
            }
            if (task != null && line.equals("tests")) {
                lines.addAll(testLines(task, tests.getOrDefault(task.name(), List.of())));
            }
        }
        Files.write(file, lines);
    }

    private static List<String> testLines(Task task, List<String> tests) {
        Set<String> ordered = new LinkedHashSet<>(task.tests());
        ordered.retainAll(tests);
        ordered.addAll(tests);
        List<String> lines = new ArrayList<>();
        for (String test : ordered) {
            lines.add("  " + test);
            if (task.hints().byTest().containsKey(test)) {
                lines.add("    " + task.hints().forTest(test));
            }
        }
        return lines;
    }
}
