package kvstore.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import kvstore.repeat.TestCommand;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Everything in the documentation that can be checked is checked.
 *
 * <p>In a page, {@code console} blocks are run in order, in one fresh directory; see {@link Transcript} for how their
 * output is compared. {@code <!-- stays open -->} before one leaves its shell open for the rest of the page. A
 * {@code java} block is either an excerpt, {@code <!-- from: path -->}, or a file that is written,
 * {@code <!-- file: Name.java -->}. An {@code sh} block marks commands that cannot run here.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class DocumentationIT {
    private static final Set<String> LANGUAGES =
            Set.of("", "text", "console", "sh", "java", "xml", "ini", "js", "python");

    /**
     * Matches commands that run selected tests of one module. They are skipped, because this build runs all those
     * tests.
     */
    private static final Pattern TESTS_OF_A_MODULE =
            Pattern.compile("mvn test -pl ([a-z0-9/-]+) -Dtest='?([A-Za-z0-9*#,]+)'?");

    /** Matches commands that run component benchmarks, which take minutes. */
    private static final Pattern BENCHMARKS_OF_A_PART = Pattern.compile("benchmarks/run parts ([A-Z][A-Za-z]+)");

    /** Marks a block that needs a working copy, solved up to and including an exercise. */
    private static final Pattern SOLVED = Pattern.compile("solved: (week[0-9]+) (\\S+)");

    private static final Pattern PROMISE = Pattern.compile("\\b(P[0-9]{1,2}(?:\\.[0-9]+)?)\\b");
    private static final Pattern STATED_PROMISE = Pattern.compile("(?:\\*\\*|^## )(P[0-9]{1,2}(?:\\.[0-9]+)?) ");
    private static final Pattern CLASS_NAME = Pattern.compile("`(kvstore(?:\\.[a-z]+)*\\.[A-Z][A-Za-z]+)");

    /**
     * The page whose commands run as real processes, as they do for a reader. On the other pages, a
     * {@link ResidentProcess} executes the short commands.
     */
    private static final String PAGE_WITH_PROCESSES = "README.md";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path directory;

    @SuppressWarnings("NullAway.Init")
    private static @Nullable ResidentProcess resident;

    private static final Set<String> PROMISES = new TreeSet<>();

    static List<Page> pages() throws IOException {
        return Documentation.pages();
    }

    static List<Page> pagesWithCommands() throws IOException {
        return pages().stream()
                .filter(page -> page.blocks().stream().anyMatch(DocumentationIT::isConsole))
                .filter(page ->
                        Documentation.name(page).contains(Setting.PAGE.text().orElse("")))
                .toList();
    }

    /**
     * Starts the resident process on first use. The launcher runs once before that, so that its rebuild notice for
     * changed sources does not appear in a page's output.
     */
    private static synchronized ResidentProcess resident() throws Exception {
        if (resident == null) {
            try (Sandbox sandbox = new Sandbox(directory)) {
                assertThat(sandbox.run("./kv --version")).contains("Engines:");
            }
            resident = ResidentProcess.start(directory, Sandbox.OPTIONS);
        }
        return resident;
    }

    @BeforeAll
    static void findThePromises() throws IOException {
        for (Page contract : pages()) {
            PROMISES.addAll(found(STATED_PROMISE, contract));
        }
    }

    @AfterAll
    static synchronized void endTheResident() {
        if (resident != null) {
            resident.close();
            resident = null;
        }
    }

    @ParameterizedTest
    @MethodSource("pagesWithCommands")
    @LongTest
    void commandsPrintWhatThePageSays(Page page) throws Exception {
        ResidentProcess started = resident();
        try (Sandbox sandbox = Documentation.name(page).equals(PAGE_WITH_PROCESSES)
                ? new Sandbox(directory)
                : new Sandbox(directory, started)) {
            Set<String> solvedTasks = new TreeSet<>();
            for (Page.Block block : page.blocks()) {
                if (block.marker().startsWith("file: ")) {
                    sandbox.writeFile(block.marker().substring("file: ".length()), block.text());
                } else if (isConsole(block)) {
                    Matcher solved = SOLVED.matcher(block.marker());
                    if (solved.matches()) {
                        solveUpTo(sandbox, solved.group(1), solved.group(2), solvedTasks);
                    }
                    for (Transcript transcript : Transcript.of(block)) {
                        check(sandbox, page, block, transcript);
                    }
                }
            }
            assertThat(sandbox.has("data") && Documentation.name(page).startsWith("docs/"))
                    .as("%s uses the default store, which may have the reader's data", page)
                    .isFalse();
        }
    }

    /** Leaves the later exercises as stubs, so that a chapter cannot depend on code that its reader has yet to write. */
    private static void solveUpTo(Sandbox sandbox, String week, String last, Set<String> solved) throws Exception {
        Path file = Documentation.root().resolve("course/src/main/resources/kvstore/course/learn/" + week + ".tasks");
        List<String> tasks = Files.readAllLines(file).stream()
                .filter(line -> line.startsWith("task "))
                .map(line -> line.substring("task ".length()))
                .toList();
        assertThat(tasks).contains(last);
        assertThat(sandbox.run("{ test -d learn/" + week + " || ./kv learn start " + week + "; } && echo ok"))
                .endsWith("ok\n");
        for (String task : tasks.subList(0, tasks.indexOf(last) + 1)) {
            if (solved.add(week + "/" + task)) {
                assertThat(sandbox.run("./kv learn solution " + week + " " + task + " --put && echo ok"))
                        .endsWith("ok\n");
            }
        }
    }

    private static void check(Sandbox sandbox, Page page, Page.Block block, Transcript transcript) throws Exception {
        String output;
        if (!transcript.isDialogue()) {
            output = sandbox.run(transcript.command());
        } else if (block.marker().equals("stays open")) {
            output = sandbox.talkAndStay(transcript);
        } else {
            output = sandbox.talk(transcript);
        }
        if (!transcript.matches(output)) {
            fail(
                    "%s:%d: the command printed something else%n$ %s%n--- the page says:%n%s%n--- it printed:%n%s%n  again: %s",
                    Documentation.name(page),
                    transcript.line(),
                    transcript.command(),
                    String.join("\n", transcript.lines()),
                    output,
                    TestCommand.of(DocumentationIT.class)
                            .method("commandsPrintWhatThePageSays")
                            .with(Setting.PAGE, Documentation.name(page)));
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyBlockIsOfAKnownKind(Page page) {
        for (Page.Block block : page.blocks()) {
            String where = Documentation.name(page) + ":" + block.line();
            assertThat(LANGUAGES).as("languages of blocks, %s", where).contains(block.language());
            if (!isConsole(block)) {
                assertThat(block.lines())
                        .as("commands stand in console blocks, %s", where)
                        .noneMatch(line -> line.startsWith("$ "));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void excerptsAreRealCode(Page page) throws IOException {
        for (Page.Block block : page.blocks()) {
            String where = Documentation.name(page) + ":" + block.line();
            if (block.language().equals("java") && block.marker().startsWith("from: ")) {
                Path source = Documentation.root().resolve(block.marker().substring("from: ".length()));
                assertThat(source).as(where).exists();
                String code = normalised(Files.readString(source));
                for (String part : block.text().split("// …", -1)) {
                    assertThat(code).as("%s, which %s shows", source, where).contains(normalised(part));
                }
            } else if (block.language().equals("java")) {
                assertThat(block.marker())
                        .as("where the code is from, %s", where)
                        .startsWith("file: ");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void linksLeadSomewhere(Page page) throws IOException {
        Links.check(page);
    }

    @ParameterizedTest
    @MethodSource("pages")
    void promisesAndClassesThatAreNamedExist(Page page) throws IOException {
        assertThat(PROMISES).as("promises in docs/contracts").containsAll(found(PROMISE, page));
        for (String name : found(CLASS_NAME, page)) {
            assertThat(Documentation.sourceOf(name))
                    .as("the class %s, which %s names", name, page)
                    .isPresent();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void testsAndBenchmarksOfPartsThatAreShownAreThere(Page page) throws IOException {
        for (Page.Block block : page.blocks()) {
            for (String line : block.language().equals("sh") ? block.lines() : List.<String>of()) {
                String where = Documentation.name(page) + ":" + block.line() + ": " + line;
                Matcher tests = TESTS_OF_A_MODULE.matcher(line);
                Matcher benchmarks = BENCHMARKS_OF_A_PART.matcher(line);
                if (tests.matches()) {
                    for (String test : tests.group(2).split(",", -1)) {
                        String[] classAndMethod = (test + "#*").split("#", 3);
                        assertThat(Documentation.sources(tests.group(1) + "/src/test/java", classAndMethod[0]))
                                .as(where)
                                .anyMatch(source -> source.contains(" void " + classAndMethod[1].replace("*", "")));
                    }
                } else if (benchmarks.matches()) {
                    assertThat(Documentation.sources("benchmarks/parts/src/main/java", benchmarks.group(1) + "*"))
                            .as(where)
                            .anyMatch(source -> source.contains("@Benchmark"));
                }
            }
        }
    }

    private static Set<String> found(Pattern pattern, Page page) {
        Set<String> found = new TreeSet<>();
        for (String line : page.prose().values()) {
            pattern.matcher(line).results().forEach(match -> found.add(match.group(1)));
        }
        return found;
    }

    private static boolean isConsole(Page.Block block) {
        return block.language().equals("console");
    }

    private static String normalised(String code) {
        return code.replaceAll("\\s+", " ").trim();
    }
}
