package kvstore.course.live;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import kvstore.cli.command.Engines;
import kvstore.cli.terminal.Suggestion;

/** Maps command names, from the command line or from HTTP requests, to operations on a session. */
public final class Controls {
    private static final List<String> ACTIONS =
            List.of("play", "pause", "step", "flush", "compact", "pace", "workload", "engine");

    private Controls() {}

    /**
     * Executes the action named in the parameters.
     *
     * @throws IllegalArgumentException if the action or value is unknown, or if the store is read-only
     * @throws BusyException if too many such actions are already queued
     */
    static void apply(LiveViewSession session, Parameters parameters) throws IOException {
        String action = parameters.required("action");
        switch (action) {
            case "play" -> session.play();
            case "pause" -> session.ask(LiveStore::pause);
            case "step" -> session.ask(LiveStore::step);
            case "flush" -> session.ask(LiveStore::flush);
            case "compact" -> session.ask(LiveStore::compact);
            case "pace" -> {
                Pace pace = pace(parameters.required("value"));
                session.ask(live -> live.setPace(pace));
            }
            case "workload" -> {
                LiveWorkload workload = workload(parameters.required("value"));
                session.ask(live -> live.setWorkload(workload));
            }
            case "engine" ->
                session.beginAnew(named("engine", parameters.required("value"), session.engines(), Engines::label));
            default -> throw unknown("action", action, ACTIONS);
        }
    }

    /** The workload of that name. */
    public static LiveWorkload workload(String name) {
        return named("workload", name, List.of(LiveWorkload.values()), LiveWorkload::id);
    }

    /** The pace of that name. */
    public static Pace pace(String name) {
        return named("pace", name, List.of(Pace.values()), Pace::id);
    }

    private static <T> T named(String what, String name, List<T> values, Function<T, String> id) {
        return values.stream()
                .filter(value -> id.apply(value).equals(name.toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> unknown(what, name, values.stream().map(id).toList()));
    }

    private static IllegalArgumentException unknown(String what, String name, List<String> known) {
        return new IllegalArgumentException("there is no " + what + " '" + name + "', only " + String.join(", ", known)
                + Suggestion.phrase(name, known));
    }
}
