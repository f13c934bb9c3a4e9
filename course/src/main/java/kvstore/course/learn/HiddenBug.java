package kvstore.course.learn;

import java.util.List;
import kvstore.lab.bugs.Bug;
import kvstore.lab.bugs.Mutation;
import kvstore.lab.bugs.RaftBug;
import kvstore.raft.Rule;

/**
 * A planted bug for the student's tests to detect, described without revealing its location.
 *
 * @param breaks the promise or rule that the bug violates
 * @param effect the consequence of the bug
 * @param shown the command that shows how the project's own checks detect it
 */
record HiddenBug(Mutation mistake, String breaks, String effect, String shown) {
    /** Returns the bugs that are planted in a week's module. Most weeks have none. */
    static List<HiddenBug> of(Week week) {
        if (week.hasNodes()) {
            return RaftBug.all().stream()
                    .filter(bug -> (week == Week.WEEK8) == (bug.rule() >= Rule.REPEATED_REQUEST.number()))
                    .map(HiddenBug::of)
                    .toList();
        }
        return Bug.all().stream()
                .filter(bug ->
                        bug.changes().stream().allMatch(change -> change.file().startsWith(week.module() + "/")))
                .map(HiddenBug::of)
                .toList();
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
