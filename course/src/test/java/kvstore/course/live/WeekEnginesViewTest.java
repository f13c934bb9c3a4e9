package kvstore.course.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import kvstore.Durability;
import kvstore.cli.command.Engines;
import kvstore.own.lsm.OwnLsmEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WeekEnginesViewTest {
    @ParameterizedTest
    @ValueSource(strings = {"week1", "week2", "week3"})
    void engineIsInTheMenuAndItsFlushIsAnEvent(String engine) throws Exception {
        try (LiveViewSession session = Sessions.begin(Engines.named(engine))) {
            LiveState state = flushed(session);

            assertThat(state.about().engine()).isEqualTo(engine);
            assertThat(StateJson.choices(session.engines())).contains("{\"id\":\"" + engine + "\"");
            assertThat(state.happenings().getFirst().text())
                    .startsWith("flush: ")
                    .contains(engine.equals("week1") ? "replaced wal.log" : "wrote sstable_0");
        }
    }

    @Test
    void durabilityIsTheOneInEffect() throws Exception {
        LivePlan plan = Sessions.plan("map", null, false, Pace.FAST);
        LivePlan interval = new LivePlan(
                plan.engine(), plan.options().withDurability(Durability.INTERVAL), null, false, plan.playing());

        try (LiveViewSession session = LiveViewSession.begin(interval.on(Engines.named("week1")))) {
            assertThat(session.state().about().durability()).isEqualTo("sync");
        }
    }

    @Test
    void designThatDescribesNothingShowsItsFiles() throws Exception {
        try (LiveViewSession session = Sessions.begin(new OwnLsmEngine())) {
            LiveState state = flushed(session);

            assertThat(session.engines()).map(Engines::label).startsWith("own-lsm", "week1");
            assertThat(StateJson.of(state)).contains("\"memtables\":[]", "files/wal.log");
            assertThat(Screen.of(state, session.explain("a".getBytes(UTF_8)), new Screen.Look(false, true), 80, 40))
                    .anyMatch(line -> line.contains("not measured"))
                    .anyMatch(line -> line.contains("read 0 of "));
        }
    }

    private static LiveState flushed(LiveViewSession session) throws Exception {
        session.ask(LiveStore::step);
        Sessions.await(session, state -> state.player().operations() == 1);
        session.ask(LiveStore::flush);
        return Sessions.await(session, state -> !state.happenings().isEmpty());
    }
}
