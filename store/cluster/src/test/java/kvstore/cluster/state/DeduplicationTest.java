package kvstore.cluster.state;

import static kvstore.cluster.state.TestStore.absent;
import static kvstore.cluster.state.TestStore.delete;
import static kvstore.cluster.state.TestStore.given;
import static kvstore.cluster.state.TestStore.numbered;
import static kvstore.cluster.state.TestStore.put;
import static kvstore.cluster.state.TestStore.write;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.state.Outcome.Kind;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Retried writes, which reach the log more than once with the same client ID and request number. */
class DeduplicationTest {
    @TempDir
    private Path directory;

    private TestStore store;
    private long client;

    @BeforeEach
    void open() throws IOException {
        store = TestStore.open(directory);
        client = store.newClient();
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void retryDoesNotOverwriteANewerValue() throws IOException {
        store.at(0, request(1, put("a", "old")), put("a", "new"));

        Outcome retried = store.once(0, request(1, put("a", "old")));

        assertThat(store.value("a"))
                .as("the value after a retry of an older put")
                .isEqualTo("new");
        assertThat(retried).as("a retry gets the original outcome").isEqualTo(Outcome.done(1));
    }

    @Test
    void retryInTheSameEntryIsAppliedOnce() throws IOException {
        Write lock = request(1, given(put("lock", "x"), absent("lock")));

        assertThat(store.at(0, lock, lock).outcomes())
                .as("the outcomes of a put-if-absent and its retry, which must not fail on its own put")
                .containsExactly(Outcome.done(1), Outcome.done(1));
    }

    @Test
    void eachPipelinedWriteKeepsItsOwnOutcome() throws IOException {
        Write[] pipelined = {request(1, put("a", "1")), request(2, put("b", "1")), request(3, put("c", "1"))};
        store.at(0, pipelined[0], pipelined[1], put("other", "1"), pipelined[2]);

        assertThat(store.at(0, pipelined).outcomes())
                .as("the outcomes of retries of requests 1 to 3; the last outcome alone is not enough")
                .containsExactly(Outcome.done(1), Outcome.done(2), Outcome.done(4));
    }

    @Test
    void writeThatWasOvertakenIsNotADuplicate() throws IOException {
        store.at(0, request(2, put("b", "1")));

        assertThat(store.once(0, request(1, put("a", "1"))))
                .as("the outcome of request 1, which first reaches the log after request 2")
                .isEqualTo(Outcome.done(2));
    }

    @Test
    void retriesOfReorderedWritesAreRecognized() throws IOException {
        Write first = request(1, put("a", "1"));
        Write second = request(2, put("b", "1"));
        store.at(0, second, first);

        assertThat(store.at(0, first, second).outcomes())
                .as("the outcomes of retries of requests 1 and 2, which reached the log in reverse order")
                .containsExactly(Outcome.done(2), Outcome.done(1));
    }

    @Test
    void rejectedWriteStaysRejectedWhenItsConditionHoldsLater() throws IOException {
        Write lock = request(1, given(put("lock", "mine"), absent("lock")));
        store.at(0, put("lock", "theirs"), lock, delete("lock"));

        assertThat(store.once(0, lock))
                .as("a retry of a rejected write; the client may have seen the rejection already")
                .isEqualTo(Outcome.refused(1, 1, null));
        assertThat(store.value("lock")).isEqualTo("absent");
    }

    @Test
    void repeatedRejectionHasTheValueIfItIsUnchanged() throws IOException {
        Write lock = request(1, given(put("lock", "mine"), absent("lock")));
        store.at(0, put("lock", "theirs"));
        Outcome first = store.once(0, lock);

        assertThat(store.once(0, lock))
                .as("a retry of a rejected write; sessions store no values, so refuseAgain reads the value")
                .isEqualTo(first);
    }

    @Test
    void writeThatTheClientNoLongerWaitsForIsNotApplied() throws IOException {
        Write first = request(1, put("a", "old"));
        store.at(
                0,
                first,
                request(2, put("a", "new")).toBuilder().setWaitingFrom(2).build());

        assertThat(store.once(0, first).kind())
                .as("a delayed duplicate of request 1, whose outcome was dropped because waitingFrom is 2")
                .isEqualTo(Kind.OUTDATED);
        assertThat(store.value("a")).isEqualTo("new");
    }

    @Test
    void writeBelowWaitingFromIsOutdatedEvenIfItsRunIsKept() throws IOException {
        Write first = request(1, put("a", "1"));
        Write second = request(2, put("a", "2"));
        store.at(0, first, second);
        store.once(0, second.toBuilder().setWaitingFrom(2).build());

        assertThat(store.once(0, first).kind())
                .as("request 1 shares its run with request 2, but waitingFrom is 2")
                .isEqualTo(Kind.OUTDATED);
    }

    @Test
    void writeAtWaitingFromIsStillAwaited() throws IOException {
        Write write = request(5, put("a", "1")).toBuilder().setWaitingFrom(5).build();

        assertThat(store.at(0, write, write).outcomes())
                .as("the outcomes of request 5 and its retry, when waitingFrom is 5")
                .containsExactly(Outcome.done(1), Outcome.done(1));
    }

    @Test
    void writeOfAnExpiredSessionIsNotApplied() throws IOException {
        long later = TimeUnit.MINUTES.toMillis(11);
        store.at(0, request(1, put("a", "old")));
        store.at(later, put("a", "new"));

        assertThat(store.once(later, request(1, put("a", "old"))).kind())
                .as("without a session, a retry cannot be distinguished from a new write")
                .isEqualTo(Kind.CLIENT_FORGOTTEN);
        assertThat(store.value("a")).isEqualTo("new");
    }

    @Test
    void sessionExpiresTenLogMinutesAfterItsLastWrite() throws IOException {
        store.at(TimeUnit.MINUTES.toMillis(9), request(1, put("a", "1")));
        store.at(TimeUnit.MINUTES.toMillis(18));
        assertThat(store.once(TimeUnit.MINUTES.toMillis(18), request(2, put("a", "2")))
                        .kind())
                .as("a write after 9 idle minutes by the log's clock")
                .isEqualTo(Kind.DONE);

        store.at(TimeUnit.MINUTES.toMillis(29));
        assertThat(store.once(TimeUnit.MINUTES.toMillis(29), request(3, put("a", "3")))
                        .kind())
                .as("a write after 11 idle minutes by the log's clock")
                .isEqualTo(Kind.CLIENT_FORGOTTEN);
    }

    @Test
    void retryIsRecognizedAfterARestart() throws IOException {
        store.at(0, request(1, put("a", "old")), put("a", "new"));
        store.reopen(directory);

        assertThat(store.once(0, request(1, put("a", "old"))))
                .as("a retry after a restart; only the session's outcomes are stored with the data")
                .isEqualTo(Outcome.done(1));
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#largeOffsets")
    void retryWithALargeRequestNumberIsRecognized(long number) throws IOException {
        store.at(0, request(number, put("a", "old")), put("a", "new"));

        assertThat(store.once(0, request(number, put("a", "old")))).isEqualTo(Outcome.done(1));
    }

    private Write request(long number, Write write) {
        return numbered(client, number, write);
    }
}
