package kvstore.operator;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import kvstore.waiting.Overload;

/** Runs the commands that {@code kv cluster status} and exited nodes suggest, one at a time, and expects them to repair the cluster. */
final class SuggestedCommands {
    private static final Pattern COMMAND = Pattern.compile("'kv cluster ([^']+)'");

    /** How often the same suggestion is tried; another node may have to start first. */
    private static final int TRIES = 2;

    /** The maximum number of status polls while the cluster is repairing itself and the status suggests no new command. */
    private static final int WAITS = 100;

    private static final int LOOK_MILLIS = 200;

    private final Session session;
    private final Map<String, Integer> tried = new HashMap<>();
    private final Overload overload = new Overload();
    private int waits;

    SuggestedCommands(Session session) {
        this.session = session;
    }

    void followUntilItWorks() throws IOException, InterruptedException {
        while (true) {
            boolean well = takeNext();
            Optional<String> trouble = session.trouble(well);
            if (trouble.isEmpty()) {
                return;
            }
            if (well) {
                throw new AssertionError("P18: 'kv cluster status' says that all is well, but " + trouble.get());
            }
        }
    }

    void followUntilAllIsWell() throws IOException, InterruptedException {
        while (!takeNext()) {
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
    }

    /** Returns whether the cluster is healthy, so that nothing was left to do. */
    private boolean takeNext() throws IOException, InterruptedException {
        session.deleteAsAdvised();
        Program.Ended status = session.follow(Step.of("status"));
        if (status.isDone()) {
            return true;
        }
        Optional<String> next = suggestions(status).stream()
                .filter(command -> tried.getOrDefault(command, 0) < TRIES)
                .min(Comparator.comparing(command -> tried.getOrDefault(command, 0)));
        if (next.isPresent()) {
            tried.merge(next.get(), 1, Integer::sum);
            Step advice = Step.of(next.get());
            session.follow(advice);
            session.count("suggestions followed (" + advice.verb() + ")");
        } else if (++waits % WAITS == 0 && !overload.allowsRetry()) {
            throw new AssertionError("P18: what 'kv cluster status' says does not help: "
                    + status.err().strip());
        }
        return false;
    }

    private List<String> suggestions(Program.Ended status) throws IOException {
        List<String> commands = new ArrayList<>();
        COMMAND.matcher(status.err())
                .results()
                .map(found -> found.group(1))
                .filter(command -> !command.startsWith("status"))
                .forEach(commands::add);
        for (Map.Entry<Integer, String> exit :
                session.cluster().hosts().exitMessages().entrySet()) {
            if (exit.getValue().matches(".*'kv cluster replace( n" + exit.getKey() + ")?'.*")) {
                commands.add("replace n" + exit.getKey());
            }
        }
        return commands;
    }
}
