package kvstore.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The node state that all roles share, and the effects collected for the current event. */
final class State {
    final String self;
    final Settings settings;
    final Log log;
    Role role = Role.FOLLOWER;
    long term;
    long commit;

    @Nullable
    String vote;

    @Nullable
    String leader;

    private long savedTerm;
    private @Nullable String savedVote;
    private List<Effect> effects = new ArrayList<>();

    State(String self, Stored stored, Settings settings) {
        this.self = self;
        this.settings = settings;
        this.log = new Log(stored, this::because);
        this.term = stored.term();
        this.vote = stored.vote();
        this.savedTerm = term;
        this.savedVote = vote;
        this.commit = log.snapshot().index();
        effects.clear(); // rules applied while loading the log are not effects of an event
    }

    /** Records that a rule was applied. */
    void because(Rule rule) {
        effects.add(new Effect.Because(rule));
    }

    /** Returns {@code condition}, and records the rule as applied if it is true. */
    boolean applies(Rule rule, boolean condition) {
        if (condition) {
            because(rule);
        }
        return condition;
    }

    /**
     * Returns the highest value that a majority of voters has reached. All quorum decisions use this method, with the
     * persisted index, the acknowledged round, the time of last contact, or 1 for a granted vote as the value.
     */
    long reachedByMajority(ToLongFunction<String> number) {
        Members members = log.members();
        return applies(Rule.JOINT_MAJORITIES, members.isJoint())
                ? reachedByBoth(members.voters(), members.next(), number)
                : reached(members.voters(), number);
    }

    private static long reachedByBoth(List<String> old, List<String> next, ToLongFunction<String> number) {
        // exercise week8/members
        return Math.min(reached(old, number), reached(next, number));
        // exercise ends
    }

    private static long reached(List<String> voters, ToLongFunction<String> number) {
        // exercise week7/lead
        long[] numbers = voters.stream().mapToLong(number).sorted().toArray();
        return numbers[(numbers.length - 1) / 2]; // this value and all higher ones form a majority
        // exercise ends
    }

    /** Emits an effect. Persists pending changes first, because the effect may reveal state that depends on them. */
    void then(Effect effect) {
        // exercise week7/save
        save();
        effects.add(effect);
        // exercise ends
    }

    void send(String to, Message message) {
        then(new Effect.Send(to, message));
    }

    private void save() {
        // exercise week7/save
        boolean voted = applies(Rule.VOTE_SAVED, term != savedTerm || !Objects.equals(vote, savedVote));
        boolean changed = applies(Rule.ENTRIES_SAVED, log.isChanged());
        if (voted || changed) {
            effects.add(log.changes(term, vote));
            savedTerm = term;
            savedVote = vote;
        }
        // exercise ends
    }

    /** Commits and applies entries up to an index, which may be committed already. A leader responds to clients. */
    void commitTo(long index) {
        // exercise week7/commit
        while (applies(Rule.APPLIED_ONCE, commit < index)) {
            commit++;
            Entry entry = log.get(commit);
            then(new Effect.Apply(entry));
            if (role == Role.LEADER && entry.command() != null) {
                then(new Effect.Answer(entry.command().request(), Effect.Result.DONE));
            }
        }
        // exercise ends
    }

    /** Installs a newer snapshot received from the leader. */
    void restore(Snapshot snapshot) {
        // exercise week8/snapshot
        log.replaceBeginning(snapshot);
        commit = snapshot.index();
        then(new Effect.Restore(snapshot));
        // exercise ends
    }

    /** Returns and clears the collected effects, with a final save if any changes are not yet persisted. */
    List<Effect> takeEffects() {
        save();
        List<Effect> taken = effects;
        effects = new ArrayList<>();
        return taken;
    }
}
