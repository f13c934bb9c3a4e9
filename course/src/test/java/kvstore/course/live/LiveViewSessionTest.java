package kvstore.course.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cli.explain.ExplainedOperation;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class LiveViewSessionTest {
    @TempDir
    Path temporary;

    @ParameterizedTest
    @ValueSource(strings = {"map", "lsm", "leveled"})
    @LongTest
    void workloadRunsOnTheStoreUntilItIsPaused(String engine) throws Exception {
        try (LiveViewSession session = Sessions.begin(engine)) {
            session.ask(live -> live.setPace(Pace.RUN)); // slow enough to stay far below the store's limits
            session.play();
            Sessions.await(session, state -> state.player().operations() > 100);

            session.ask(LiveStore::pause);

            LiveState paused = Sessions.await(session, state -> !state.player().playing());
            assertThat(paused.picture().log().lastOperation()).isPositive();
            assertThat(paused.player().stopReason()).isNull();
        }
    }

    @ParameterizedTest
    @EnumSource(LiveWorkload.class)
    @LongTest
    void everyWorkloadRuns(LiveWorkload workload) throws Exception {
        try (LiveViewSession session = Sessions.begin("leveled")) {
            session.ask(live -> live.setWorkload(workload));
            session.play();

            LiveState state = Sessions.await(session, now -> now.player().operations() > 500);

            assertThat(state.player().workload()).isEqualTo(workload);
            assertThat(state.player().stopReason()).isNull();
        }
    }

    @Test
    void stepDoesOneOperationAndExplainsIt() throws Exception {
        try (LiveViewSession session = Sessions.begin("lsm")) {
            session.ask(LiveStore::step);

            LiveState state = Sessions.await(session, now -> now.player().last() != null);

            assertThat(state.player().operations()).isEqualTo(1); // counted as soon as the operation is visible
            assertThat(state.player().last())
                    .extracting(ExplainedOperation::name)
                    .isEqualTo("put");
            assertThat(state.picture().memtables().get(0).entries()).isEqualTo(1);
        }
    }

    @Test
    void flushesAreReportedAndAddTables() throws Exception {
        try (LiveViewSession session = Sessions.begin("lsm")) {
            session.ask(LiveStore::step);
            Sessions.await(session, now -> now.player().operations() == 1);

            session.ask(LiveStore::flush);

            LiveState state =
                    Sessions.await(session, now -> !now.picture().tables().isEmpty());

            assertThat(state.happenings()).extracting(LiveEvent::kind).contains("flush");
            assertThat(state.happenings().get(0).text()).startsWith("memtable of log 0 frozen: ");
        }
    }

    /** The in-progress state is transient, so the test compares the timestamps of the flush's begin and done events. */
    @Test
    @LongTest
    void slowMotionHoldsAFlushSoThatItIsSeen() throws Exception {
        try (LiveViewSession session = Sessions.begin("leveled")) {
            session.ask(live -> live.setPace(Pace.SLOW));
            session.ask(LiveStore::step);
            Sessions.await(session, now -> now.player().operations() == 1);

            session.ask(LiveStore::flush);

            // The table may move to another level before the flush is reported as done.
            LiveState after = Sessions.await(
                    session, now -> told(now, "flush of log 0 done").isPresent());
            LiveEvent begun = told(after, "flush of log 0 begins").orElseThrow();
            LiveEvent done = told(after, "flush of log 0 done").orElseThrow();
            assertThat(done.millis() - begun.millis())
                    .isGreaterThanOrEqualTo(Pace.SLOW.hold().toMillis() - 1); // both are rounded
        }
    }

    private static Optional<LiveEvent> told(LiveState state, String beginning) {
        return state.happenings().stream()
                .filter(happening -> happening.text().startsWith(beginning))
                .findFirst();
    }

    @Test
    void engineThatDoesNotCompactSaysSo() throws Exception {
        try (LiveViewSession session = Sessions.begin("lsm")) {
            session.ask(LiveStore::compact);

            LiveState state = Sessions.await(session, now -> !now.happenings().isEmpty());

            assertThat(state.happenings().get(0).text()).isEqualTo("compaction: the engine lsm does not compact");
        }
    }

    @Test
    void workloadStopsWhenTheStoreIsLargeEnough() throws Exception {
        LivePlan small = new LivePlan(
                StorageEngine.named("lsm"),
                StoreOptions.defaults(),
                null,
                false,
                new LivePlan.Playing(LiveWorkload.FILLRANDOM, Pace.FAST, 1000, 1000, 1, 1 << 20));
        try (LiveViewSession session = LiveViewSession.begin(small)) {
            session.play();

            LiveState state = Sessions.await(session, now -> now.player().stopReason() != null);

            assertThat(state.player().playing()).isFalse();
            assertThat(state.player().stopReason()).startsWith("the store has reached ");
        }
    }

    @Test
    void temporaryDirectoryIsGoneAfterwards() throws Exception {
        Path directory;
        try (LiveViewSession session = Sessions.begin("lsm")) {
            directory = session.state().about().directory();
            assertThat(directory).isDirectory();
        }

        assertThat(directory.getParent()).doesNotExist();
    }

    @Test
    void anotherEngineBeginsWithAnEmptyStore() throws Exception {
        try (LiveViewSession session = Sessions.begin("lsm")) {
            Path first = session.state().about().directory();
            session.play();
            Sessions.await(session, now -> now.player().operations() > 100);

            session.beginAnew(StorageEngine.named("map"));

            LiveState state = Sessions.await(
                    session,
                    now -> now.about().engine().equals("map") && now.player().operations() > 100);
            assertThat(state.about().directory()).isNotEqualTo(first);
            assertThat(first).doesNotExist();
        }
    }

    @Test
    void newDirectoryIsWrittenToAndKept() throws Exception {
        Path directory = temporary.resolve("new");
        try (LiveViewSession session = LiveViewSession.begin(Sessions.plan("lsm", directory, false, Pace.FAST))) {
            session.play();
            Sessions.await(session, now -> now.player().operations() > 100);
        }

        try (KeyValueStore store = StorageEngine.named("lsm").open(directory, StoreOptions.defaults())) {
            assertThat(store.stats().value("torn_tail")).hasValue(0);
        }
    }

    @Test
    void existingStoreIsReadOnly() throws Exception {
        Path directory = existing();
        try (LiveViewSession session = LiveViewSession.begin(Sessions.plan("lsm", directory, false, Pace.FAST))) {
            for (LiveViewSession.Request request : List.<LiveViewSession.Request>of(
                    LiveStore::play, LiveStore::step, LiveStore::flush, LiveStore::compact)) {
                assertThatThrownBy(() -> session.ask(request))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("--write");
            }
            assertThat(session.explain("mine".getBytes(UTF_8)).result()).isEqualTo("found, 5 bytes");
            assertThatThrownBy(() -> session.beginAnew(StorageEngine.named("map")))
                    .isInstanceOf(IllegalArgumentException.class);
        }

        assertThat(directory).isNotEmptyDirectory();
    }

    @Test
    void existingStoreIsWritableOnRequest() throws Exception {
        Path directory = existing();
        try (LiveViewSession session = LiveViewSession.begin(Sessions.plan("lsm", directory, true, Pace.FAST))) {
            session.play();
            Sessions.await(session, now -> now.player().operations() > 100);
            assertThat(session.explain("mine".getBytes(UTF_8)).result()).isEqualTo("found, 5 bytes");
        }
    }

    private Path existing() throws IOException {
        Path directory = temporary.resolve("existing");
        try (KeyValueStore store = StorageEngine.named("lsm").open(directory, StoreOptions.defaults())) {
            store.put("mine".getBytes(UTF_8), "value".getBytes(UTF_8));
        }
        return directory;
    }
}
