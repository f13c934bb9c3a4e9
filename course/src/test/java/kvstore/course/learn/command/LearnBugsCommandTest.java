package kvstore.course.learn.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.cli.Run;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongTest
class LearnBugsCommandTest {
    private static final String BUG = "buffered-delete-ignored";

    private static final String TEST = """
            package kvstore.optimistic;

            import static kvstore.optimistic.Stores.bytes;
            import static org.assertj.core.api.Assertions.assertThat;

            import kvstore.KeyValueStore;
            import kvstore.StoreTransaction;
            import org.junit.jupiter.api.Test;

            class MyTest {
                @Test
                void deletedKeyIsAbsent() throws Exception {
                    try (KeyValueStore store = new OptimisticStore(Stores.with("a=1"), Isolation.SERIALIZABLE);
                            StoreTransaction transaction = store.beginTransaction()) {
                        transaction.delete(bytes("a"));
                        assertThat(transaction.get(bytes("a"))).%s;
                    }
                }
            }
            """;

    private final Run run = new Run(Path.of("unused"));

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path temporary;

    private String copy = "";
    private Path mine = Path.of("");

    @BeforeEach
    void start() {
        copy = temporary.resolve("copy").toString();
        mine = Path.of(copy, "week11-transactions/src/test/java/kvstore/optimistic");
        assertThat(run.kv("learn", "start", "week11", "--into", copy)).isZero();
    }

    @Test
    void testThatIsRedBecauseOfABugKillsIt() throws IOException {
        Files.writeString(mine.resolve("MyTest.java"), TEST.formatted("isNull()"));

        assertThat(bugs("--bug", BUG)).isZero();

        assertThat(run.output())
                .contains(
                        "2 tests of yours pass on our sources.",
                        "killed    " + BUG + "  by kvstore.optimistic.MyTest#deletedKeyIsAbsent",
                        "Score: 1 of 1 bug killed.");
    }

    @Test
    void survivingBugShowsItsEffectButNotItsLocation() {
        assertThat(bugs("--bug", BUG)).isZero();

        assertThat(run.output())
                .contains(
                        "survived  " + BUG + "  P23 ",
                        "A transaction reads a value that it has deleted.",
                        "Score: 0 of 1 bug killed.",
                        "./kv crash-lab --bug " + BUG)
                .doesNotContain("OptimisticTransaction");
    }

    @Test
    void testThatIsRedWithoutABugGetsNoScore() throws IOException {
        Files.writeString(mine.resolve("MyTest.java"), TEST.formatted("isNotNull()"));

        assertThat(bugs("--bug", BUG)).isEqualTo(1);

        assertThat(run.output())
                .contains("Your tests fail on our sources", "kvstore.optimistic.MyTest#deletedKeyIsAbsent")
                .doesNotContain("Score");
    }

    @Test
    void testThatDoesNotCompileIsNamedWithItsLine() throws IOException {
        Files.writeString(mine.resolve("MyTest.java"), TEST.formatted("isTheWay()"));

        assertThat(bugs()).isEqualTo(1);

        assertThat(run.output()).contains("Your tests do not compile", "optimistic/MyTest.java:16:", "isTheWay");
    }

    @Test
    void testWhoseDirectoryIsThatOfAnotherPackageIsNamed() throws IOException {
        Files.writeString(
                mine.resolve("MyTest.java"),
                TEST.formatted("isNull()").replace("package kvstore.optimistic;", "package yours;"));

        assertThat(bugs()).isNotZero();

        assertThat(run.errors()).contains("the package in ", "MyTest.java does not fit its directory");
    }

    @Test
    void withoutTestsItSaysWhereToWriteThem() throws IOException {
        Files.delete(mine.resolve("FirstTest.java"));

        assertThat(bugs()).isNotZero();

        assertThat(run.errors()).contains("there are no tests of yours in ", "src/test/java", "a package of your own");
    }

    @Test
    void unknownBugIsAnsweredWithThoseOfTheWeek() {
        assertThat(bugs("--bug", "buffered-delete")).isNotZero();

        assertThat(run.errors()).contains("there is no bug 'buffered-delete' in week11", BUG);
    }

    @Test
    void weekWithoutPlantedBugsNamesThoseThatHaveSome() {
        assertThat(run.kv("learn", "bugs", "week1")).isEqualTo(2);

        assertThat(run.errors()).contains("week1 has no planted bugs; choose one of week7, week8, week11");
    }

    private int bugs(String... more) {
        String[] words = new String[5 + more.length];
        System.arraycopy(new String[] {"learn", "bugs", "week11", "--into", copy}, 0, words, 0, 5);
        System.arraycopy(more, 0, words, 5, more.length);
        return run.kv(words);
    }
}
