package kvstore.hashing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the statistical guarantees of each hashing method on many clusters with varying node names. */
class MethodTest {
    private static final int CLUSTERS = Sample.of(20, 40);
    private static final int KEYS = Sample.of(20_000, 50_000);
    private static final long FIXED_SEED = 1;

    /** Shared by the tests, because each comparison places every key twice. */
    private static final Map<Method, List<Comparison>> GROWN = new ConcurrentHashMap<>();

    /** The clusters are fixed, because a correct ring exceeds these limits in a few of every thousand random clusters. */
    @ParameterizedTest
    @EnumSource
    @LongTest
    void theBusiestNodeHasAtMostAThirdMoreThanTheAverage(Method method) {
        for (Comparison grown : grow(method, FIXED_SEED)) {
            assertThat(Comparison.busiest(grown.after()))
                    .as("%s", grown)
                    .isLessThan(method == Method.RING ? 1.35 : 1.3);
        }
    }

    /** Each limit is more than six standard deviations above the expected mean, so the seed does not matter. */
    @ParameterizedTest
    @EnumSource
    @LongTest
    void randomClustersAreBalancedOnAverage(Method method) {
        double mean = growingClusters(method).stream()
                .mapToDouble(grown -> Comparison.busiest(grown.after()))
                .average()
                .orElseThrow();

        assertThat(mean)
                .as("seed %d", Setting.seed())
                .isLessThan(method == Method.RING || method == Method.BOUNDED ? 1.23 : 1.06);
    }

    @ParameterizedTest
    @EnumSource(names = "MODULO", mode = EnumSource.Mode.EXCLUDE)
    void aNewNodeGetsItsShareAndLittleElseMoves(Method method) {
        List<Comparison> grown = growingClusters(method);
        double average = grown.stream()
                .mapToDouble(one -> one.moved() / one.ideal())
                .average()
                .orElseThrow();

        assertThat(average).isBetween(0.8, 1.25);
    }

    @ParameterizedTest
    @EnumSource(names = {"RING", "RENDEZVOUS", "JUMP"})
    void nothingMovesBetweenNodesThatStay(Method method) {
        assertThat(growingClusters(method)).extracting(Comparison::needlessly).containsOnly(0);
    }

    /** Rare combinations of node names exceed the limit, so only the fixed clusters must all meet it. */
    @Test
    void withMaglevAtMostOneKeyInAHundredMovesBetweenNodesThatStay() {
        assertThat(grow(Method.MAGLEV, FIXED_SEED))
                .allSatisfy(grown -> assertThat(grown.needlessly()).isLessThan(KEYS / 100));
        assertThat(growingClusters(Method.MAGLEV))
                .as("seed %d", Setting.seed())
                .filteredOn(grown -> grown.needlessly() >= KEYS / 100)
                .hasSizeLessThanOrEqualTo(CLUSTERS / 4);
    }

    @ParameterizedTest
    @EnumSource(names = {"RING", "RENDEZVOUS"})
    void placementIsIndependentOfNodeOrder(Method method) {
        List<String> nodes = nodes(7, Setting.seed());
        List<String> shuffled = new ArrayList<>(nodes);
        Collections.shuffle(shuffled, new Random(Setting.seed()));

        Placement one = method.place(nodes);
        Placement other = method.place(shuffled);

        assertThat(new Random(Setting.seed()).longs(1000))
                .allSatisfy(hash -> assertThat(one.nodeOf(hash)).isEqualTo(other.nodeOf(hash)));
    }

    /** Placement must never change: existing stores look for keys where this version put them. */
    @Test
    void keyPlacementIsPinned() {
        List<String> nodes = List.of("a:1", "b:1", "c:1");

        assertThat(Hash.of("user:1")).isEqualTo(5_286_361_007_980_396_718L);
        assertThat(List.of(Method.values()))
                .map(method -> method + " " + ownersOfTwelveKeys(method.place(nodes)))
                .containsExactly(
                        "RING bbbcccbabcbc",
                        "BOUNDED bccaabbbcbbb",
                        "RENDEZVOUS caccbbbbbaaa",
                        "JUMP abbacccbcacb",
                        "MAGLEV cbbcbabacaac",
                        "MODULO bacaaabacbac");
    }

    /** Returns comparisons for adding one node to clusters of 3 to 20 nodes. */
    private static List<Comparison> growingClusters(Method method) {
        return GROWN.computeIfAbsent(method, absent -> grow(absent, Setting.seed()));
    }

    private static List<Comparison> grow(Method method, long seed) {
        return IntStream.range(0, CLUSTERS)
                .mapToObj(i -> {
                    List<String> after = nodes(4 + i % 17, seed + i);
                    return Comparison.of(method, after.subList(0, after.size() - 1), after, KEYS, seed + i);
                })
                .toList();
    }

    private static String ownersOfTwelveKeys(Placement placement) {
        return IntStream.range(0, 12)
                .mapToObj(i -> placement.nodeOf(Hash.of("key" + i)).substring(0, 1))
                .collect(Collectors.joining());
    }

    private static List<String> nodes(int count, long seed) {
        return new Random(seed)
                .ints(0, Integer.MAX_VALUE)
                .distinct()
                .limit(count)
                .mapToObj(i -> "10.0.0." + i + ":7401")
                .toList();
    }
}
