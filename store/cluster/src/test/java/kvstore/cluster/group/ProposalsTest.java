package kvstore.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.state.Steps;
import kvstore.cluster.v1.Attempt;
import kvstore.cluster.v1.Forget;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Step;
import kvstore.consensus.Consensus;
import kvstore.consensus.NotProposedException;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.Test;

/** Tests the batching of proposals. The test controls both the clock and when the log accepts an entry. */
class ProposalsTest {
    private final List<Integer> entries = new ArrayList<>();
    private final Queue<CompletableFuture<GroupStore.Applied>> inFlight = new ArrayDeque<>();
    private final Queue<Runnable> moments = new ArrayDeque<>();
    private long nowNanos;
    private long lingerMillis;
    private long entryIntervalNanos;
    private boolean pipelining;
    private boolean expiryIsOverdue;
    private LongSupplier clock = () -> 0;
    private long rewrittenBytes;
    private final Proposals proposals = new Proposals(
            this::append,
            () -> pipelining,
            () -> clock.getAsLong(),
            now -> expiryIsOverdue,
            nanos -> entryIntervalNanos = nanos,
            write -> rewrittenBytes,
            new ManualTimer());

    @Test
    void touchesOfLargeValuesFillAnEntryByTheSizeOfThoseValues() {
        rewrittenBytes = Consensus.MAX_ENTRY_BYTES / 3;

        var _ = proposals.write(Collections.nCopies(100, Write.getDefaultInstance()));

        assertThat(entries).containsExactly(2);
    }

    @Test
    void writeWhoseTouchedValuesExceedTheMemoryIsRefused() {
        rewrittenBytes = MemoryBudget.OF_PROCESS.maxRequestBytes() + 1;

        var outcome = proposals.write(List.of(Write.getDefaultInstance())).getFirst();

        assertThat(outcome.exceptionNow()).hasMessageContaining("touch fewer at a time");
    }

    @Test
    void partOfATwoPhaseCommitHasTheSameLimitForTouchedValues() {
        rewrittenBytes = MemoryBudget.OF_PROCESS.maxRequestBytes() + 1;
        Write prepare = Steps.of(Step.newBuilder().setPrepare(Attempt.getDefaultInstance()));

        var outcome = proposals.write(List.of(prepare)).getFirst();

        assertThat(outcome.exceptionNow()).hasMessageContaining("touch fewer at a time");
    }

    @Test
    void writesBeyondTheWorkPoolAreReturnedToTheirSenders() {
        Write large = Write.newBuilder()
                .addChanges(Change.newBuilder().setValue(ByteString.copyFrom(new byte[1 << 20])))
                .build();

        var outcomes = proposals.write(Collections.nCopies(100, large));

        assertThat(outcomes.stream().filter(outcome -> !outcome.isDone()).count())
                .isBetween(7L, Math.min(64, MemoryBudget.OF_PROCESS.limit() >> 20));
        assertThat(outcomes.getLast().exceptionNow()).isInstanceOf(NotProposedException.class);
    }

    @Test
    void aSingleWriterDoesNotWait() {
        write(1);
        apply();
        write(1);

        assertThat(entries).containsExactly(1, 1);
    }

    @Test
    void writesDuringAnInFlightEntryShareTheNextOne() {
        write(70);
        apply();

        assertThat(entries).containsExactly(1, 69);
    }

    @Test
    void successorsStayInTheEntryOfTheirPredecessor() {
        Write large = Write.newBuilder()
                .addChanges(Change.newBuilder().setValue(ByteString.copyFrom(new byte[300 << 10])))
                .build();
        write(1);
        var _ = proposals.write(Collections.nCopies(9, large));
        var outcomes = proposals.writeTogether(large, List.of(large, large));

        apply();
        apply();
        proposals.waitNoLonger();
        apply();

        assertThat(entries).containsExactly(1, 9, 3);
        assertThat(outcomes).isCompletedWithValueMatching(all -> all.size() == 3);
    }

    @Test
    void pauseDefersWritesUntilItEnds() {
        proposals.pause();
        write(3);
        assertThat(entries).isEmpty();

        proposals.resume();

        assertThat(entries).containsExactly(3);
    }

    @Test
    void stepsOfTwoPhaseCommitPassAPause() {
        proposals.pause();
        write(3);

        var _ = proposals.write(List.of(Steps.of(Step.newBuilder())));

        assertThat(entries).containsExactly(1);
    }

    @Test
    void cleanupOfDecisionsWaitsForTheEndOfAPause() {
        proposals.pause();

        var _ = proposals.write(List.of(Steps.of(Step.newBuilder().setForget(Forget.getDefaultInstance()))));

        assertThat(entries)
                .as("entries, each of which would advance the clock and expire keys")
                .isEmpty();
        proposals.resume();
        assertThat(entries).containsExactly(1);
    }

    @Test
    void writesDoNotWaitForEarlierEntriesWhileTheLogPipelines() {
        pipelining = true;
        write(3);

        assertThat(entries).containsExactly(1, 1, 1);
    }

    @Test
    void writesShareAnEntryWhenThePipelineIsFull() {
        pipelining = true;
        write(40);
        apply();

        assertThat(entries).hasSize(33).endsWith(1, 8);
    }

    @Test
    void pipelineDrainsWhenTheLogStopsPipelining() {
        pipelining = true;
        write(2);
        pipelining = false;
        write(70);
        apply();
        assertThat(entries).containsExactly(1, 1);

        apply();

        assertThat(entries).containsExactly(1, 1, 70);
    }

    @Test
    void returningWritersShareAnEntryWithQueuedOnes() {
        write(4);
        apply();
        assertThat(entries).containsExactly(1);

        write(1);

        assertThat(entries).containsExactly(1, 4);
    }

    @Test
    void entryIsProposedAfterLingerIfWritersDoNotReturn() {
        write(4);
        apply();
        moments.remove().run();

        assertThat(entries).containsExactly(1, 3);
    }

    @Test
    void nextEntrySkipsLingerAfterAFutileWait() {
        write(4);
        apply();
        moments.remove().run();
        write(2);
        apply();

        assertThat(entries).containsExactly(1, 3, 2);
    }

    @Test
    void congestedLogKeepsLingeringWhileThatEnlargesItsEntries() {
        commitUnderLoad(1, 30);
        write(4);
        nowNanos += TimeUnit.MILLISECONDS.toNanos(30);
        apply();
        write(3);
        endLinger();

        assertThat(lingerMillis).isGreaterThan(10);
        assertThat(entries).endsWith(7);
    }

    @Test
    void stepOfATwoPhaseCommitEndsALongLinger() {
        commitUnderLoad(1, 30);
        nowNanos += TimeUnit.MILLISECONDS.toNanos(30);
        apply();
        assertThat(inFlight).isEmpty();

        var _ = proposals.write(List.of(Steps.of(Step.newBuilder())));

        assertThat(inFlight).hasSize(1);
    }

    @Test
    void steadilySlowLogLingersOnlyForAMillisecond() {
        commitUnderLoad(30, 30);

        assertThat(lingerMillis).isEqualTo(1);
        assertThat(entryIntervalNanos).isZero();
    }

    @Test
    void singleWriterAfterABusyPeriodCausesNoDelays() {
        commitUnderLoad(1, 30);
        assertThat(entryIntervalNanos).isPositive();
        apply();
        endLinger();

        for (int i = 0; i < 2; i++) {
            write(1);
            endLinger();
            apply();
        }
        write(1);

        assertThat(inFlight).hasSize(1);
        assertThat(entryIntervalNanos).isZero();
    }

    /** Four writes arrive during each commit, and two more soon after it. */
    private void commitUnderLoad(int firstMillis, int laterMillis) {
        write(1);
        for (int i = 0; i < 40; i++) {
            write(4);
            nowNanos += TimeUnit.MILLISECONDS.toNanos(i == 0 ? firstMillis : laterMillis);
            apply();
            write(2);
            endLinger();
        }
    }

    private void endLinger() {
        while (!moments.isEmpty()) {
            moments.remove().run();
        }
    }

    @Test
    void aMomentThatEndsLateChangesNothing() {
        write(4);
        apply();
        write(1);
        write(2);
        moments.remove().run();

        assertThat(entries).containsExactly(1, 4);
    }

    @Test
    void anEntryThatWaitsLeavesWhenTheMemberCloses() {
        write(4);
        apply();
        proposals.waitNoLonger();

        assertThat(entries).containsExactly(1, 3);
    }

    @Test
    void aWriterIsAnsweredWhenTheEntryWasAppliedAndNotBefore() {
        CompletableFuture<Outcome> outcome =
                proposals.write(List.of(Write.getDefaultInstance())).get(0);
        assertThat(outcome).isNotDone();

        apply();

        assertThat(outcome).isCompleted();
    }

    @Test
    void writesThatComeTogetherShareAnEntry() {
        List<CompletableFuture<Outcome>> outcomes =
                proposals.write(Collections.nCopies(200, Write.getDefaultInstance()));

        apply();

        assertThat(entries).containsExactly(200);
        assertThat(outcomes).hasSize(200).allMatch(CompletableFuture::isDone);
    }

    @Test
    void anEntryIsNoLargerThanWhatIsSentAtOnce() {
        Write megabyte = Write.newBuilder()
                .addChanges(Change.newBuilder().setValue(ByteString.copyFrom(new byte[1 << 20])))
                .build();
        for (int i = 0; i < 10; i++) {
            var _ = proposals.write(List.of(megabyte));
        }

        apply();

        assertThat(entries).containsExactly(1, 3);
    }

    @Test
    void afterAnEntryThatCouldNotBeSentTheNextOneLeaves() {
        clock = ProposalsTest::fail;
        CompletableFuture<Outcome> lost =
                proposals.write(List.of(Write.getDefaultInstance())).get(0);
        assertThat(lost).isCompletedExceptionally();

        clock = () -> 0;
        write(1);

        assertThat(entries).containsExactly(1);
    }

    @Test
    void writesDoNotWaitForAFailedClockProposal() {
        clock = ProposalsTest::fail;
        proposals.proposeTime();

        clock = () -> 0;
        write(1);

        assertThat(entries).containsExactly(1);
    }

    @Test
    void overdueExpiryGetsMoreEntriesThanABatchOfTtlsNeeds() {
        expiryIsOverdue = true;
        putWithTtls(1_000);
        write(1);

        commit(5);

        assertThat(entries).containsExactly(1, 0, 0, 0, 0, 1);
    }

    @Test
    void stepOfATransactionDoesNotBypassOverdueExpiry() {
        expiryIsOverdue = true;
        putWithTtls(1_000);
        var _ = proposals.write(List.of(Steps.of(Step.newBuilder())));

        commit(5);

        assertThat(entries).containsExactly(1, 0, 0, 0, 0, 1);
    }

    @Test
    void writesResumeOnceExpiryHasCaughtUp() {
        expiryIsOverdue = true;
        putWithTtls(1_000);
        write(1);
        commit(1);

        expiryIsOverdue = false;
        commit(1);

        assertThat(entries).containsExactly(1, 0, 1);
    }

    @Test
    void overdueExpiryDoesNotDelayWritesWithFewTtls() {
        expiryIsOverdue = true;
        putWithTtls(100);
        write(1);

        commit(1);

        assertThat(entries).containsExactly(1, 1);
    }

    private void putWithTtls(int keys) {
        Change put = Change.newBuilder().setTtlMillis(1_000).build();
        var _ = proposals.write(List.of(
                Write.newBuilder().addAllChanges(Collections.nCopies(keys, put)).build()));
    }

    private void commit(int count) {
        for (int i = 0; i < count; i++) {
            apply();
            endLinger();
        }
    }

    private final class ManualTimer implements Timer {
        @Override
        public long nanoTime() {
            return nowNanos;
        }

        @Override
        public boolean after(long millis, Runnable work) {
            lingerMillis = millis;
            return moments.add(work);
        }

        @Override
        public void close() {
            moments.clear();
        }
    }

    private static long fail() {
        throw new IllegalStateException("the store is closed");
    }

    private void write(int writers) {
        for (int i = 0; i < writers; i++) {
            var _ = proposals.write(List.of(Write.getDefaultInstance()));
        }
    }

    private CompletableFuture<GroupStore.Applied> append(LogEntry entry) {
        entries.add(entry.getWritesCount());
        CompletableFuture<GroupStore.Applied> applied = new CompletableFuture<>();
        inFlight.add(applied);
        return applied;
    }

    private void apply() {
        int writes = entries.get(entries.size() - inFlight.size());
        List<Outcome> outcomes = IntStream.range(0, writes)
                .mapToObj(write -> new Outcome(Outcome.Kind.DONE, 1))
                .toList();
        inFlight.remove().complete(new GroupStore.Applied(outcomes, 0));
    }
}
