package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import kvstore.consensus.Consensus;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadIndexTest {
    private static final long TERM = 3;
    private static final long COMMITTED = 70;

    /** A stub leader that needs one more member's confirmation for a quorum. */
    private static final Consensus<?, ?> LEADER = member(true, 1, () -> TERM);

    private static Consensus<?, ?> member(boolean leads, int confirmations, LongSupplier term) {
        return (Consensus<?, ?>) Proxy.newProxyInstance(
                ReadIndexTest.class.getClassLoader(), new Class<?>[] {Consensus.class}, (proxy, method, arguments) -> {
                    return switch (method.getName()) {
                        case "leads" -> leads;
                        case "term" -> term.getAsLong();
                        case "committed" -> COMMITTED;
                        case "isMajority" -> ((Set<?>) arguments[0]).size() >= confirmations;
                        default -> throw new UnsupportedOperationException(method.getName());
                    };
                });
    }

    /** Returns the read index that a follower gets although no peer responds, or {@code null} if it gets none. */
    private static @Nullable Long withoutRound(Consensus<?, ?> member, long followerTerm) {
        try (ReadIndex reads = new ReadIndex(member, Duration.ofMinutes(1))) {
            CompletableFuture<Long> index = reads.nextFor("n2", followerTerm);
            return index.isDone() && !index.isCompletedExceptionally() ? index.join() : null;
        }
    }

    @Test
    void followerThatCompletesAQuorumNeedsNoRound() {
        assertThat(withoutRound(LEADER, TERM)).isEqualTo(COMMITTED);
    }

    @ParameterizedTest
    @ValueSource(longs = {TERM - 1, TERM + 1})
    void followerInAnotherTermDoesNotConfirmTheLeader(long followerTerm) {
        assertThat(withoutRound(LEADER, followerTerm)).isNull();
    }

    @Test
    void oneFollowerDoesNotConfirmTheLeaderOfFiveVoters() {
        assertThat(withoutRound(member(true, 2, () -> TERM), TERM)).isNull();
    }

    @Test
    void memberThatDoesNotLeadGivesNoReadIndex() {
        assertThat(withoutRound(member(false, 1, () -> TERM), TERM)).isNull();
    }

    @Test
    void termThatChangesDuringTheCheckNeedsARound() {
        assertThat(withoutRound(member(true, 1, new AtomicLong(TERM)::getAndIncrement), TERM))
                .isNull();
    }

    @Test
    void afterAQuestionThatFailedOthersAreAnswered() {
        try (ReadIndex reads = new ReadIndex(LEADER, Duration.ofMinutes(1))) {
            reads.ask(new TermProbe() {
                @Override
                public void askMajority(long round) {
                    if (round > 1) {
                        reads.heard("n2", round, TERM);
                    }
                }

                @Override
                public void askAll(long round) {
                    throw new IllegalStateException("the connection is being closed");
                }
            });
            CompletableFuture<Long> first = reads.next();
            CompletableFuture<Long> second = reads.next();

            assertThatThrownBy(first::join).hasMessageContaining("the connection is being closed");
            assertThat(second.join()).isEqualTo(COMMITTED);
        }
    }
}
