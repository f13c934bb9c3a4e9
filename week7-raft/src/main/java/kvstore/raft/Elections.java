package kvstore.raft;

import java.util.SortedSet;
import java.util.TreeSet;
import kvstore.raft.Message.Vote;
import kvstore.raft.Message.Voted;

/** Leader election with pre-vote: the election timer, granting votes, and counting the votes received. */
final class Elections {
    private final State state;
    private final Timeouts timeouts;
    private final SortedSet<String> voters = new TreeSet<>();
    private int attempt;
    private int elapsedTicks;
    private int timeoutTicks;

    Elections(State state, Timeouts timeouts) {
        this.state = state;
        this.timeouts = timeouts;
        this.timeoutTicks = timeouts.ticks(state.term, attempt);
    }

    /**
     * Restarts the election timer: on a message from the leader, on granting a vote, and on starting an election. If a
     * rejected vote request restarted it, a candidate that cannot win would keep electable nodes from campaigning.
     */
    void restartTimer() {
        state.because(Rule.TIMER);
        elapsedTicks = 0;
        timeoutTicks = timeouts.ticks(state.term, ++attempt);
    }

    /** Returns whether this node is the leader, or has heard from the leader within the minimum election timeout. */
    boolean hearsLeader() {
        return state.leader != null && (state.role == Role.LEADER || elapsedTicks < state.settings.electionTicks());
    }

    /** Advances the election timer, and starts a pre-vote if it has expired. */
    void tick() {
        // exercise week7/campaign
        elapsedTicks++;
        // A removed node campaigns until its removal is committed, because it may be the only node with that entry.
        boolean isMember = state.log.members().contains(state.self)
                || state.log.membersAt(state.commit).contains(state.self);
        if (elapsedTicks >= timeoutTicks && isMember) {
            state.leader = null;
            campaign(Role.PRE_CANDIDATE);
        }
        // exercise ends
    }

    private void campaign(Role role) {
        // exercise week7/campaign
        restartTimer();
        state.role = role;
        voters.clear();
        for (String member : state.log.members().all()) {
            if (!member.equals(state.self)) {
                boolean pre = role == Role.PRE_CANDIDATE;
                state.send(member, new Vote(state.self, state.term, pre, state.log.lastIndex(), state.log.lastTerm()));
            }
        }
        count(state.self);
        // exercise ends
    }

    /** Counts a vote. A majority turns a pre-candidate into a candidate, and a candidate into the leader. */
    private void count(String voter) {
        // exercise week7/lead
        boolean won = state.applies(Rule.MAJORITY, isMajorityWith(voter));
        if (won && state.applies(Rule.PRE_VOTE, state.role == Role.PRE_CANDIDATE)) {
            state.term++;
            state.vote = state.self;
            campaign(Role.CANDIDATE);
        } else if (won) {
            state.role = Role.LEADER;
            state.leader = state.self;
        }
        // exercise ends
    }

    /** Records a vote for this node, and returns whether the votes now form a majority. */
    private boolean isMajorityWith(String voter) {
        // exercise week7/lead
        voters.add(voter);
        return state.reachedByMajority(node -> voters.contains(node) ? 1 : 0) == 1;
        // exercise ends
    }

    /** Handles a response to this node's vote or pre-vote request. */
    void voted(Voted answer) {
        // exercise week7/lead
        if (answer.granted() && state.role == (answer.pre() ? Role.PRE_CANDIDATE : Role.CANDIDATE)) {
            count(answer.from());
        }
        // exercise ends
    }

    /** Handles another node's vote or pre-vote request. */
    void vote(Vote request) {
        // exercise week7/vote
        boolean granted = !state.applies(Rule.ONE_VOTE, hasVotedForAnother(request))
                && !state.applies(Rule.UP_TO_DATE, isLogOlder(request));
        if (!request.pre()) {
            decided(request.from(), granted);
        }
        long term = Math.max(state.term, request.term()); // a pre-vote's term may be newer than ours
        state.send(request.from(), new Voted(state.self, term, request.pre(), granted));
        // exercise ends
    }

    /** Returns whether this term's vote went to another node. False for a pre-vote, which is for the next term. */
    private boolean hasVotedForAnother(Vote request) {
        // exercise week7/vote
        return !request.pre() && state.vote != null && !state.vote.equals(request.from());
        // exercise ends
    }

    /** Returns whether the candidate's log is behind this node's, so that it may lack a committed entry. */
    private boolean isLogOlder(Vote request) {
        // exercise week7/vote
        long lastTerm = state.log.lastTerm();
        return request.lastTerm() < lastTerm
                || (request.lastTerm() == lastTerm && request.lastIndex() < state.log.lastIndex());
        // exercise ends
    }

    /** Records the decision on a candidate's request. The vote is persisted before the response is sent. */
    private void decided(String candidate, boolean granted) {
        // exercise week7/vote
        if (granted) {
            state.vote = candidate;
            restartTimer();
        }
        // exercise ends
    }
}
