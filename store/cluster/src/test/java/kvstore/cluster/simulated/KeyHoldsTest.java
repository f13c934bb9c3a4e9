package kvstore.cluster.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import kvstore.cluster.simulated.Coverage.Situation;
import kvstore.cluster.simulated.Delivery.Call;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.v1.Hold;
import kvstore.cluster.v1.ShardCall;
import kvstore.net.v1.Write;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Atomic reads of keys that keep changing, as by {@code MGET}, and their effect on writers. All times are simulated. */
@LongTest
class KeyHoldsTest {
    /** Fixed, because the counts depend on the message delays. {@link LivenessTest} varies them. */
    private static final long SEED = 1;

    private static final int HOLD_MILLIS = 400;

    private final ShardedCluster cluster = new ShardedCluster(SEED, new Coverage());
    private final Simulation simulation = cluster.simulation();
    private final ShardedRun run = new ShardedRun(cluster);

    KeyHoldsTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "ab", "ba"})
    void readsOfHotKeysAreNotPaced(String written) {
        LoopingClient writer = write(written);
        LoopingClient reader = readSlowly();

        simulation.runFor(3_000);

        assertThat(reader.successes()).isGreaterThanOrEqualTo(6);
        assertThat(writer.successes()).isGreaterThanOrEqualTo(20);
    }

    @Test
    void otherKeysOfTheShardAreWrittenDuringAHold() {
        LoopingClient held = write("a");
        LoopingClient other = write("d");
        readSlowly();
        simulation.runUntil(() -> cluster.coverage().reached().contains(Situation.SNAPSHOT_HOLD));
        delayValidation(HOLD_MILLIS);
        held.resetCount();
        other.resetCount();

        simulation.runFor(300);

        assertThat(held.successes()).as("a response may have been in flight").isLessThanOrEqualTo(1);
        assertThat(other.successes()).isGreaterThan(3);
    }

    /** The held key is written alone, in the home of a batch, and in a participant. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "ab", "ba"})
    void overlappingHoldsDoNotStarveAWriter(String written) {
        IntStream.range(0, 20).forEach(i -> simulation.afterMillis(100L * i, this::holdUntilExpiry));
        LoopingClient writer = write(written);

        simulation.runFor(2_000);

        assertThat(writer.successes()).isBetween(3, 8);
    }

    @Test
    void deferredWritesOfAKeyKeepTheirOrder() {
        List<String> values =
                IntStream.range(0, 3_000).mapToObj(Integer::toString).toList();
        holdUntilExpiry();

        CompletableFuture<Void> all = CompletableFuture.allOf(values.stream()
                .map(value -> Changes.put(run.keys("a").get(0), value, 0))
                .map(put -> leader(0).write(Write.newBuilder().addChanges(put).build()))
                .toArray(CompletableFuture<?>[]::new));
        simulation.runUntil(all::isDone);

        assertThat(cluster.shards().get(0).applied())
                .map(change -> change.event().getValue().toStringUtf8())
                .isEqualTo(values);
    }

    @Test
    void successorsDoNotOvertakeAWriteThatWaitsForAHold() {
        holdUntilExpiry();

        assertOnlyTheFirstWriteIsApplied(0, "a");
    }

    @Test
    void successorsDoNotOvertakeAWriteThatWaitsForALock() {
        cluster.network().follow((call, shard) -> call == Call.RESOLVE ? Delivery.slowRequest(300) : Delivery.PROMPT);
        run.at(0, client -> client.write(List.of(), run.puts("ab")));
        simulation.runUntil(() -> !leader(1).member().locks().isEmpty());

        assertOnlyTheFirstWriteIsApplied(1, "b");
    }

    private void assertOnlyTheFirstWriteIsApplied(int shard, String key) {
        Function<String, Write> put = value -> Write.newBuilder()
                .addChanges(Changes.put(run.keys(key).get(0), value, 0))
                .build();

        var outcomes = leader(shard).writeTogether(put.apply("first"), List.of(put.apply("next")));
        simulation.runUntil(outcomes::isDone);

        assertThat(outcomes.join()).map(Outcome::kind).containsExactly(Outcome.Kind.DONE);
        assertThat(cluster.shards().get(shard).applied())
                .map(change -> change.event().getValue().toStringUtf8())
                .endsWith("first")
                .doesNotContain("next");
    }

    private LoopingClient write(String keys) {
        return new LoopingClient(
                "writer", new ShardClient(cluster, run), 10, client -> client.write(List.of(), run.puts(keys)));
    }

    /** Starts a reader whose validation takes so long that it fails without a hold. */
    private LoopingClient readSlowly() {
        delayValidation(80);
        return new LoopingClient(
                "reader", new ShardClient(cluster, run), 1, client -> client.snapshot(run.ranges("ab")));
    }

    private void delayValidation(int millis) {
        cluster.network().follow((call, shard) -> Delivery.slowRequest(call == Call.VALIDATE ? millis : 0));
    }

    private void holdUntilExpiry() {
        Hold.Builder hold =
                Hold.newBuilder().setId(cluster.newId()).setMillis(HOLD_MILLIS).addAllKeys(run.keys("a"));
        var _ = leader(0).serve(ShardCall.newBuilder().setHold(hold).build());
    }

    private ShardServer leader(int shard) {
        return cluster.shards().get(shard).server("n1");
    }
}
