package kvstore.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.Limits;
import kvstore.StoreOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that numbers in the documentation match the constants in the code. When a constant changes, this test names
 * the sentences that cite it. Add each new sentence that cites one.
 */
class FiguresTest {
    private static final Pattern RUN = Pattern.compile("`benchmarks/[^`]+`, commit [0-9a-f]{7,}, \\d{4}-\\d\\d-\\d\\d");

    /** A table with a numeric column, and the text up to the end of its generated block or section. */
    private static final Pattern RESULTS = Pattern.compile("(?s)---:\\|\\R.*?(?=<!--|\\n## |\\z)");

    /** @param phrase the page's wording, with {@code %s} in place of the number */
    record Statement(String page, String phrase, String figure) {}

    static Stream<Statement> statements() throws ReflectiveOperationException {
        StoreOptions usual = StoreOptions.defaults();
        long memtable = constant("kvstore.DefaultSizes", "MEMTABLE_BYTES"); // this test's heap is too small for it
        long cache = constant("kvstore.DefaultSizes", "CACHE_BYTES");
        long block = usual.tables().blockBytes();
        long chunk = constant("kvstore.sstable.SsTableFormat", "CHUNK_BYTES");
        String groupStore = "kvstore.cluster.state.GroupStore";
        String crossShard = "kvstore.cluster.crossshard.";
        String gym = "kvstore.course.gym.run.Gym";
        String retention = "kvstore.cluster.ratis.RetentionLimit";
        return Stream.of(
                new Statement(
                        "docs/internals/servers.md",
                        "up to %s KiB of keys ahead",
                        Long.toString(kibi(constant("kvstore.net.redis.ScanReadAhead", "MAX_BYTES")))),
                new Statement(
                        "docs/internals/servers.md",
                        "at most %s scans",
                        Long.toString(constant("kvstore.net.redis.ScanReadAhead", "MAX_SCANS"))),
                new Statement(
                        "docs/internals/raft.md",
                        "the group's tables, up to %s GiB",
                        Long.toString(constant(retention, "MAX_BYTES") >> 30)),
                new Statement(
                        "docs/internals/raft.md",
                        "stays free, up to %s GiB",
                        Long.toString(constant(retention, "MAX_RESERVE_BYTES") >> 30)),
                new Statement(
                        "docs/internals/raft.md",
                        "at %s bytes per entry",
                        Long.toString(constant(retention, "HEAP_BYTES_PER_ENTRY"))),
                new Statement(
                        "docs/internals/raft.md",
                        "of the disk free, up to %s MiB",
                        Long.toString(mebi(constant("kvstore.cluster.peers.SnapshotSpace", "MAX_RESERVE_BYTES")))),
                new Statement(
                        "docs/course/gym.md",
                        "There can be %s nodes.",
                        Long.toString(constant("kvstore.course.gym.command.GymOptions", "MAX_NODES"))),
                new Statement(
                        "docs/course/gym.md",
                        "each line of up to %s.",
                        mebi(constant("kvstore.course.gym.run.LineReader", "LIMIT")) + " MiB"),
                new Statement(
                        "docs/course/gym.md",
                        "Each has %s seconds to answer `init`.",
                        Long.toString(constant(gym, "START_MICROS") / 1_000_000)),
                new Statement(
                        "docs/course/gym.md",
                        "No answer within %s seconds means",
                        Long.toString(constant(gym, "ANSWER_MICROS") / 1_000_000)),
                new Statement(
                        "docs/formats/cluster.md",
                        "up to %s records",
                        Long.toString(constant(groupStore, "EXPIRED_RECORDS_AT_ONCE"))),
                new Statement(
                        "docs/formats/cluster.md",
                        "records or %s with each",
                        mebi(constant("kvstore.cluster.state.ExpiryIndex$Step", "MAX_BYTES")) + " MiB"),
                new Statement(
                        "docs/operate/cluster-shards.md",
                        "or [2 to %s]",
                        Long.toString(constant("kvstore.cluster.placement.NewGroups", "MAX_COUNT"))),
                new Statement("docs/use/engines.md", "a few memtables of %s,", mebi(memtable) + " MiB"),
                new Statement("docs/use/engines.md", "about one key for each %s of the tables", kibi(chunk) + " KiB"),
                new Statement("docs/use/engines.md", "a cache of %s ", mebi(cache) + " MiB"),
                new Statement(
                        "docs/operate/cluster-shards.md",
                        "waits up to %s second for a lock",
                        Long.toString(constant(crossShard + "LockWaits", "MAX_MILLIS") / 1000)),
                new Statement(
                        "docs/operate/cluster-shards.md",
                        "has at most %s,000 conditions",
                        Long.toString(constant(crossShard + "Parts", "MAX_CONDITIONS") / 1000)),
                new Statement(
                        "docs/internals/transactions.md",
                        "Every %s ms, each leader",
                        Long.toString(constant(crossShard + "ShardReplica", "RESOLVE_INTERVAL_MILLIS"))),
                new Statement(
                        "docs/internals/transactions.md",
                        "it waits %s times as long",
                        Long.toString(constant(crossShard + "WriteHolds", "QUIET_FACTOR"))),
                new Statement(
                        "docs/internals/transactions.md",
                        "but at most %s seconds.",
                        Long.toString(constant(crossShard + "WriteHolds", "MAX_QUIET_MILLIS") / 1000)),
                new Statement(
                        "docs/internals/transactions.md",
                        "from %s of recent keys",
                        kibi(constant("kvstore.cluster.state.KeyHistory", "MAX_BYTES")) + " KiB"),
                new Statement("README.md", "keys have 1 byte to %s,", kibi(Limits.MAX_KEY_BYTES) + " KiB"),
                new Statement("README.md", "values 0 bytes to %s.", mebi(Limits.MAX_VALUE_BYTES) + " MiB"),
                new Statement("docs/contracts/errors.md", "1 byte to %s,", kibi(Limits.MAX_KEY_BYTES) + " KiB"),
                new Statement("docs/contracts/errors.md", "0 bytes to %s,", mebi(Limits.MAX_VALUE_BYTES) + " MiB"),
                new Statement("docs/contracts/errors.md", "a batch at most %s.", mebi(Limits.MAX_BATCH_BYTES) + " MiB"),
                new Statement("docs/internals/log.md", "the memtable size (%s unless", mebi(memtable) + " MB"),
                new Statement(
                        "docs/week2/01-table-to-the-byte.md", "a key of %s and", kibi(Limits.MAX_KEY_BYTES) + " KiB"),
                new Statement(
                        "docs/week2/01-table-to-the-byte.md",
                        "a value of %s fit",
                        mebi(Limits.MAX_VALUE_BYTES) + " MiB"),
                new Statement(
                        "docs/week2/01-table-to-the-byte.md",
                        "one read of %s bytes",
                        String.format(Locale.ROOT, "%,d", chunk)),
                new Statement("docs/internals/lsm.md", "a memtable of %s is", mebi(memtable) + " MB"),
                new Statement(
                        "docs/internals/leveled.md", "whole entries, some %s before compression", kibi(block) + " KiB"),
                new Statement("docs/internals/leveled.md", "The cache has %s.", mebi(cache) + " MiB"),
                new Statement("docs/course/glossary.md", "some %s of a table of format 2", kibi(block) + " KiB"),
                new Statement(
                        "docs/course/glossary.md",
                        "| %s bytes of a table, the piece",
                        String.format(Locale.ROOT, "%,d", chunk)));
    }

    @ParameterizedTest
    @MethodSource("statements")
    void documentedValueMatchesTheCode(Statement statement) throws IOException {
        String page = Files.readString(Documentation.root().resolve(statement.page()));

        assertThat(page.replaceAll("\\s+", " "))
                .as("%s", statement.page())
                .contains(statement.phrase().formatted(statement.figure()));
    }

    @ParameterizedTest
    @CsvSource({
        "README.md, ## Performance",
        "docs/benchmarks/README.md, # Benchmarks",
        "docs/benchmarks/clusters.md, # Cluster and server",
        "docs/benchmarks/weeks.md, # Benchmarks of weeks",
        "docs/benchmarks/report.md, ## Parts"
    })
    void eachGeneratedTableNamesTheCommitAndTheDateOfItsRun(String page, String firstHeading) throws IOException {
        String text = Files.readString(Documentation.root().resolve(page));

        assertThat(text).contains(firstHeading);
        assertThat(RESULTS.matcher(text.substring(text.indexOf(firstHeading)))
                        .results()
                        .map(MatchResult::group))
                .isNotEmpty()
                .allSatisfy(table -> assertThat(table).containsPattern(RUN));
    }

    @Test
    void theReportNamesTheRunOfItsOtherTablesAtTheTop() throws IOException {
        String text = Files.readString(Documentation.root().resolve("docs/benchmarks/report.md"));

        assertThat(text.substring(0, text.indexOf("\n## "))).containsPattern(RUN);
    }

    private static long kibi(long bytes) {
        return bytes >> 10;
    }

    private static long mebi(long bytes) {
        return bytes >> 20;
    }

    /** Reads a non-public constant by reflection. */
    private static long constant(String className, String name) throws ReflectiveOperationException {
        Field field = Class.forName(className).getDeclaredField(name);
        field.setAccessible(true);
        return field.getLong(null);
    }
}
