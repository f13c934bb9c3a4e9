package kvstore.raft.sim;

import java.util.EnumMap;
import java.util.Map;
import kvstore.raft.Effect;
import kvstore.raft.Members;
import kvstore.raft.Rule;

/** Statistics of one or more simulation runs. */
public final class RunStats {
    private final Map<Rule, long[]> rules = new EnumMap<>(Rule.class);
    private long runs = 1;
    private long steps;
    private long leaders;
    private long crashes;
    private long snapshots;
    private long changes;

    void countRule(Rule rule) {
        rules.computeIfAbsent(rule, first -> new long[1])[0]++;
    }

    void countStep() {
        steps++;
    }

    void countCrash() {
        crashes++;
    }

    void countEffect(Effect effect) {
        switch (effect) {
            case Effect.Restore _ -> snapshots++;
            case Effect.Apply(var entry) -> {
                Members members = entry.members();
                changes += members == null || members.isJoint() ? 0 : 1;
            }
            case Effect.Save _, Effect.Send _, Effect.Answer _, Effect.Because _ -> {}
        }
    }

    void setLeaders(int count) {
        leaders = count;
    }

    /** Returns the statistics of zero runs. */
    static RunStats none() {
        RunStats none = new RunStats();
        none.runs = 0;
        return none;
    }

    /** Adds the statistics of other runs. */
    public void add(RunStats others) {
        others.rules.forEach((rule, count) -> rules.computeIfAbsent(rule, first -> new long[1])[0] += count[0]);
        runs += others.runs;
        steps += others.steps;
        leaders += others.leaders;
        crashes += others.crashes;
        snapshots += others.snapshots;
        changes += others.changes;
    }

    /** Returns the number of times that a rule was applied. */
    public long decided(Rule rule) {
        long[] count = rules.get(rule);
        return count == null ? 0 : count[0];
    }

    /** Returns the number of runs. */
    public long runs() {
        return runs;
    }

    /** Returns the total number of steps. */
    public long steps() {
        return steps;
    }

    /** Returns the number of leaders elected. */
    public long leaders() {
        return leaders;
    }

    /** Returns the number of node crashes. */
    public long crashes() {
        return crashes;
    }

    /** Returns the number of snapshots installed. */
    public long snapshots() {
        return snapshots;
    }

    /** Returns the number of applied membership changes, counted once per node. */
    public long changes() {
        return changes;
    }
}
