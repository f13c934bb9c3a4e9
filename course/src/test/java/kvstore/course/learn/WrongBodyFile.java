package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Parser for a task's wrong solutions, in the resource {@code wrong/weekN/TASK.wrong} relative to this class.
 *
 * <pre>
 * wrong: nothing is done
 * found by: kvstore.naive.map.NaiveStoreTest#deleteRemovesTheKey
 * part 2:
 *   (lines that replace part 2 of the reference solution; with no lines, the part is left empty)
 *
 * wrong: the log is not fsynced
 * found by: kvstore.naive.map.NaiveStoreTest#syncMakesEarlierWritesDurable
 * - log.force();
 * + return;
 * </pre>
 *
 * <p>Alternative correct solutions are in {@code right/weekN/TASK.right}. They have the same syntax, but begin with
 * {@code right:} and have no {@code found by:} line.
 */
final class WrongBodyFile {
    private static final String FOUND_BY = "found by: ";
    private static final String PART = "part ";

    private final String heading;
    private final List<WrongBody> bodies = new ArrayList<>();
    private String what = "";
    private String foundBy = "";
    private Map<Integer, List<String>> parts = new HashMap<>();
    private List<WrongBody.Change> changes = new ArrayList<>();
    private List<String> part = new ArrayList<>();
    private List<String> ours = new ArrayList<>();
    private List<String> theirs = new ArrayList<>();

    private WrongBodyFile(String kind) {
        heading = kind + ": ";
    }

    /** Returns the task's wrong solutions, or an empty list if it has no file. */
    static List<WrongBody> of(Week week, Task task) throws IOException {
        return load("wrong", week, task);
    }

    /** Returns the task's alternative correct solutions, or an empty list if it has no file. */
    static List<WrongBody> alternatives(Week week, Task task) throws IOException {
        return load("right", week, task);
    }

    private static List<WrongBody> load(String kind, Week week, Task task) throws IOException {
        String name = kind + "/" + week + "/" + task.name() + "." + kind;
        try (InputStream in = WrongBodyFile.class.getResourceAsStream(name)) {
            if (in == null) {
                return List.of();
            }
            WrongBodyFile file = new WrongBodyFile(kind);
            for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
                file.read(name, line);
            }
            file.endBody();
            return file.bodies;
        }
    }

    private void read(String name, String line) {
        if (line.startsWith("+ ")) {
            theirs.add(line.substring(2));
            return;
        }
        if (!theirs.isEmpty()) {
            endChange();
        }
        if (line.startsWith("- ")) {
            ours.add(line.substring(2));
        } else if (line.startsWith("  ")) {
            part.add(line);
        } else if (line.startsWith(heading)) {
            endBody();
            what = line.substring(heading.length());
        } else if (line.startsWith(FOUND_BY)) {
            foundBy = line.substring(FOUND_BY.length());
        } else if (line.startsWith(PART)) {
            part = new ArrayList<>();
            parts.put(Integer.parseInt(line.substring(PART.length(), line.length() - 1)), part);
        } else if (!line.isBlank()) {
            throw new IllegalStateException("not a line of a wrong body: file=" + name + ", line=" + line);
        }
    }

    private void endChange() {
        if (!ours.isEmpty()) {
            changes.add(new WrongBody.Change(ours, theirs));
        }
        ours = new ArrayList<>();
        theirs = new ArrayList<>();
    }

    private void endBody() {
        endChange();
        if (!what.isEmpty()) {
            bodies.add(new WrongBody(what, foundBy, parts, changes));
        }
        what = "";
        foundBy = "";
        parts = new HashMap<>();
        changes = new ArrayList<>();
    }
}
