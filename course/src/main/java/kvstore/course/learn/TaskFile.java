package kvstore.course.learn;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import kvstore.lab.Promise;

/**
 * Parses the {@code weekN.tasks} resource, which lists a week's tasks in course order, followed by its final test.
 *
 * <pre>
 * task vote
 * title Who gets a vote
 * chapter docs/week7/01-elections.md
 * step 1
 * hint The hint of the task. It is also shown for a failed test that has no hint of its own.
 * hint A more explicit hint, which the student opens separately.
 * promise P20
 * tests
 *   kvstore.raft.ElectionTest#secondCandidateGetsNoVote
 *     An optional hint for the test above.
 *
 * final Random runs of the simulator
 * hint How to interpret a failure.
 * properties kvstore.laboratory=true
 * tests
 *   kvstore.raft.sim.SeedsTest#someTest
 * </pre>
 *
 * <p>The line {@code starts solved}, {@code starts broken} or {@code starts slow} gives a task another {@link Task.Start}
 * than stubs. {@code properties} is optional and separated by spaces.
 * The line {@code track own} ends the main path: the task after it is an {@link OwnDesign}, and has the line {@code
 * provides SERVICE IMPLEMENTATION}.
 *
 * <p>The line {@code placeholders return false; | return;} gives one naive statement per region, which a new copy has
 * instead of a stub that throws. The program then runs without the exercise, and shows why it is needed.
 *
 * <p>Instead of listing tests, a task may be followed by stages. A stage starts with {@code stage NAME}, and has the
 * lines of a task. It inherits those that it omits, and the hints only if it has none. Its line {@code methods onVote grant} names the methods that it
 * writes.
 */
final class TaskFile {
    private static final String TASK = "task";
    private static final String STAGE = "stage";
    private static final String FINAL = "final";
    private static final String OWN_TRACK = "track own";
    private static final String HINT = "hint";
    private static final String TESTS = "tests";
    private static final String STARTS = "starts";
    private static final String PROPERTIES = "properties";
    private static final String PLACEHOLDERS = "placeholders";
    private static final String METHODS = "methods";
    private static final String PROVIDES = "provides";
    private static final List<String> KEYS = List.of(
            TASK,
            FINAL,
            "title",
            "chapter",
            "step",
            "promise",
            TESTS,
            STARTS,
            PROPERTIES,
            PLACEHOLDERS,
            METHODS,
            PROVIDES);

    private TaskFile() {}

    static List<Task> of(Week week) throws IOException {
        return parse(nameOf(week), linesOf(week));
    }

    static Map<Track, FinalTest> finalTests(Week week) throws IOException {
        return parseFinalTests(nameOf(week), linesOf(week));
    }

    /** @param name the file name, for error messages */
    static List<Task> parse(String name, List<String> lines) {
        return blocks(name, lines).stream()
                .filter(block -> !block.isFinal())
                .map(Block::toTask)
                .toList();
    }

    /** @param name the file name, for error messages */
    static Map<Track, FinalTest> parseFinalTests(String name, List<String> lines) {
        Map<Track, FinalTest> tests = new EnumMap<>(Track.class);
        blocks(name, lines).stream()
                .filter(Block::isFinal)
                .forEach(block -> tests.put(block.track, block.toFinalTest()));
        return tests;
    }

    private static String nameOf(Week week) {
        return week + ".tasks";
    }

    private static List<String> linesOf(Week week) throws IOException {
        return WeekFile.text(nameOf(week)).lines().toList();
    }

    private static List<Block> blocks(String name, List<String> lines) {
        List<Block> blocks = new ArrayList<>();
        Track track = Track.MAIN;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.startsWith(TASK + " ") || line.startsWith(FINAL + " ")) {
                blocks.add(new Block(name, track));
            }
            if (line.equals(OWN_TRACK)) {
                track = Track.OWN;
            } else if (!line.isBlank() && (blocks.isEmpty() || !blocks.getLast().add(line))) {
                throw new IllegalStateException("not a line of a task: place=" + name + ":" + (i + 1));
            }
        }
        return blocks;
    }

    /** The lines of one task, or of the final test. */
    private static final class Block {
        private final String file;
        private final Track track;
        private final Map<String, String> fields = new HashMap<>();
        private final List<String> hints = new ArrayList<>();
        private final List<String> tests = new ArrayList<>();
        private final Map<String, String> testHints = new HashMap<>();
        private final List<Block> stages = new ArrayList<>();

        Block(String file, Track track) {
            this.track = track;
            this.file = file;
        }

        /** Adds a line. Returns false if the line is malformed. */
        boolean add(String line) {
            String key = line.split(" ", 2)[0];
            if (line.startsWith(STAGE + " ")) {
                Block stage = new Block(file, track);
                stage.fields.putAll(fields);
                stage.fields.put(
                        TASK, field(TASK) + "/" + line.substring(key.length()).strip());
                stages.add(stage);
            } else if (!stages.isEmpty()) {
                return stages.getLast().add(line);
            } else if (line.startsWith("    ") && !tests.isEmpty()) {
                testHints.merge(tests.getLast(), line.strip(), (first, next) -> first + " " + next);
            } else if (line.startsWith("  ") && fields.containsKey(TESTS)) {
                tests.add(line.strip());
            } else if (key.equals(HINT)) {
                hints.add(line.substring(key.length()).strip());
                fields.put(HINT, String.join("\n", hints)); // replaces those that a stage has inherited
            } else if (KEYS.contains(key)) {
                fields.put(key, line.substring(key.length()).strip());
            } else {
                return false;
            }
            return true;
        }

        boolean isFinal() {
            return fields.containsKey(FINAL);
        }

        Task toTask() {
            Map<String, String> allTestHints = new HashMap<>(testHints);
            stages.forEach(stage -> allTestHints.putAll(stage.testHints));
            List<String> provides = words(PROVIDES);
            return new Task(
                    field(TASK),
                    field("title"),
                    new Task.Place(field("chapter"), Integer.parseInt(field("step"))),
                    new Task.Hints(field(HINT).lines().toList(), allTestHints),
                    Promise.valueOf(field("promise")),
                    tests(),
                    Task.Start.valueOf(fields.getOrDefault(STARTS, "unwritten").toUpperCase(Locale.ROOT)),
                    track,
                    fields.containsKey(PLACEHOLDERS)
                            ? List.of(field(PLACEHOLDERS).split(" \\| ", -1))
                            : List.of(),
                    words(METHODS),
                    provides.isEmpty() ? Map.of() : Map.of(provides.get(0), provides.get(1)),
                    stages.stream().map(Block::toTask).toList());
        }

        FinalTest toFinalTest() {
            return new FinalTest(field(FINAL), field(HINT), words(PROPERTIES), tests());
        }

        private List<String> words(String key) {
            return fields.containsKey(key) ? List.of(field(key).split(" +", -1)) : List.of();
        }

        private List<String> tests() {
            if (!stages.isEmpty()) {
                return stages.stream().flatMap(stage -> stage.tests().stream()).toList();
            }
            field(TESTS);
            return List.copyOf(tests);
        }

        private String field(String key) {
            String value = fields.get(key);
            if (value == null) {
                throw new IllegalStateException("a task of " + file + " lacks a line: task="
                        + fields.getOrDefault(TASK, FINAL) + ", line=" + key);
            }
            return value;
        }
    }
}
