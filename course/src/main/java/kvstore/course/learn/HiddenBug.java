package kvstore.course.learn;

import java.util.List;
import java.util.stream.Stream;
import kvstore.lab.Promise;
import kvstore.lab.bugs.Bug;
import kvstore.lab.bugs.Mutation;
import kvstore.lab.bugs.RaftBug;
import kvstore.lab.bugs.SourceChange;
import kvstore.lab.bugs.TestedBug;
import kvstore.raft.Rule;

/**
 * A planted bug for the student's tests to detect, described without revealing its location.
 *
 * @param breaks the promise or rule that the bug violates
 * @param effect the consequence of the bug
 * @param shown the command that shows how the project's own checks detect it
 */
record HiddenBug(Mutation mistake, String breaks, String effect, String shown) {
    private static final String COMMON = "common/";
    private static final String TRANSACTIONS = "week11-transactions";

    /** Returns the bugs in a week's module and its counterparts. Bugs in {@code common} count as week 1, and bugs in transactions as week 11. */
    static List<HiddenBug> of(Week week) {
        if (week.hasNodes()) {
            return RaftBug.all().stream()
                    .filter(bug -> (week == Week.WEEK8) == (bug.rule() >= Rule.REPEATED_REQUEST.number()))
                    .map(HiddenBug::of)
                    .toList();
        }
        return Bug.all().stream()
                .filter(bug -> bug.promise() == Promise.P23
                        ? week.module().equals(TRANSACTIONS)
                        : placesOf(bug).anyMatch(place -> isIn(week, place)))
                .map(HiddenBug::of)
                .toList();
    }

    /** A bug of the client's recipes shows only on a cluster, so the module of its test decides. */
    private static Stream<String> placesOf(Bug bug) {
        return bug instanceof TestedBug tested
                ? Stream.of(tested.testModule() + "/")
                : bug.changes().stream().map(SourceChange::file);
    }

    private static boolean isIn(Week week, String file) {
        return week.bothHalves().stream().anyMatch(module -> file.startsWith(module + "/"))
                || (week == Week.WEEK1 && file.startsWith(COMMON));
    }

    private static HiddenBug of(RaftBug bug) {
        Rule rule = List.of(Rule.values()).get(bug.rule() - 1);
        return new HiddenBug(bug, "rule " + rule.number(), rule.sentence(), "./kv raft --bug " + bug.name());
    }

    private static HiddenBug of(Bug bug) {
        String promise = bug.promise().name() + " " + bug.promise().title();
        return new HiddenBug(bug, promise, bug.cost(), "./kv crash-lab --bug " + bug.name());
    }

    String name() {
        return mistake.name();
    }
}
