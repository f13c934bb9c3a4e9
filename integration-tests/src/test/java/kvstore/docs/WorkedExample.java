package kvstore.docs;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.KeyValue;
import kvstore.simple.map.SimpleMapEngine;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import org.jspecify.annotations.Nullable;

/** The worked example of an exercise, for tests that compute its contents with the reference solution. */
public final class WorkedExample {
    private final String text;

    private WorkedExample(String text) {
        this.text = text.replace("`", "").replace('\n', ' ');
    }

    /** Returns the text between the exercise's "Example" and its recipe. */
    public static WorkedExample of(String exercise) throws IOException {
        for (Chapter chapter : Chapter.all()) {
            String steps = String.join("\n", chapter.section("Steps"));
            if (steps.contains(heading(exercise))) {
                return in(steps, exercise);
            }
        }
        throw new IllegalArgumentException("no chapter has this heading: exercise=" + exercise);
    }

    /** Like {@link #of}, for a stage of the final project, whose page is no chapter. */
    public static WorkedExample ofProject(String stage) throws IOException {
        return in(Files.readString(Documentation.root().resolve("docs/week9/project.md")), "project/" + stage);
    }

    /** Returns a whole page, for an example that belongs to no exercise. */
    public static WorkedExample ofPage(String path) throws IOException {
        return new WorkedExample(Files.readString(Documentation.root().resolve(path)));
    }

    private static WorkedExample in(String page, String exercise) {
        assertThat(page).contains(heading(exercise));
        int heading = page.indexOf(heading(exercise));
        return new WorkedExample(
                page.substring(page.indexOf("*Example.*", heading), page.indexOf("<summary>Recipe", heading)));
    }

    private static String heading(String exercise) {
        return "### Exercise `" + exercise + "`";
    }

    /** Asserts that a table row has these adjacent cells. */
    public void hasRow(@Nullable Object... cells) {
        contains(Arrays.stream(cells).map(String::valueOf).collect(Collectors.joining(" | ", "| ", " |")));
    }

    public void contains(String phrase) {
        assertThat(text).contains(phrase);
    }

    /** Parses entries in the notation of the chapters: {@code a=1, b deleted}. */
    public static List<KeyValue> entries(String list) {
        return Arrays.stream(list.split(", ", -1))
                .map(entry -> entry.split("=", 2))
                .map(parts -> parts.length == 2 ? put(parts[0], parts[1]) : tombstone(parts[0].replace(" deleted", "")))
                .toList();
    }

    /** Opens a new store on a simulated disk. */
    public static KeyValueStore emptyStore() throws IOException {
        return new SimpleMapEngine().open(DATA, StoreOptions.defaults().withDisk(new SimulatedDisk()));
    }

    /** Parses a command whose words are separated by spaces. */
    public static Command command(String line) {
        return Command.of((Object[]) line.split(" ", -1));
    }

    /** Executes a command, and returns its reply in the notation of the chapters, or the name of its exception. */
    public static String resultOf(Handler handler, String line) {
        try {
            return shown(handler.handle(command(line)));
        } catch (IllegalArgumentException | IOException e) {
            return e.getClass().getSimpleName();
        }
    }

    /** Returns a reply in the notation of the chapters, which show only the code of a failure. */
    public static String shown(Reply reply) {
        if (reply instanceof Reply.Status status) {
            return status.text();
        } else if (reply instanceof Reply.Failure failure) {
            return failure.message().split(" ", 2)[0];
        }
        return reply instanceof Reply.Int number ? Long.toString(number.value()) : reply.toString();
    }

    public static String hex(byte[] bytes, int from, int to) {
        return HexFormat.ofDelimiter(" ").formatHex(bytes, from, to);
    }

    /** Calls a private method, because the examples also trace the helpers that a learner writes. */
    public static Object invoke(Object target, String name, Object... arguments) throws ReflectiveOperationException {
        Method method = Arrays.stream(target.getClass().getDeclaredMethods())
                .filter(candidate -> candidate.getName().equals(name))
                .findFirst()
                .orElseThrow();
        method.setAccessible(true);
        return method.invoke(target, arguments);
    }
}
