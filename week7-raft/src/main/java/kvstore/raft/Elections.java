package kvstore.raft;

import java.util.SortedSet;
import java.util.TreeSet;
import kvstore.raft.Message.Vote;
import kvstore.raft.Message.Voted;

/** Leader election: the election timer, granting votes, and counting the votes received. Pre-votes are at the end. */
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
        // exercise week7/stickiness
        return state.leader != null && (state.role == Role.LEADER || elapsedTicks < state.settings.electionTicks());
        // exercise ends
    }

    /** Advances the election timer, and calls {@link #onElectionTimeout} if it has expired. */
    void tick() {
        // exercise week7/campaign
        elapsedTicks++;
        if (elapsedTicks >= timeoutTicks) {
            onElectionTimeout();
        }
        // exercise ends
    }

    /** Forgets the leader and tries to replace it, unless this node is not a member of the cluster (week 8). */
    private void onElectionTimeout() {
        // A removed node campaigns until its removal is committed, because it may be the only node with that entry.
        if (state.log.members().contains(state.self)
                || state.log.membersAt(state.commit).contains(state.self)) {
            state.leader = null;
            // exercise week7/pre-vote
            campaign(Role.PRE_CANDIDATE);
            // exercise ends
        }
    }

    /** Begins the next term as a candidate. */
    private void standForElection() {
        // exercise week7/campaign
        state.term++;
        state.vote = state.self;
        campaign(Role.CANDIDATE);
        // exercise ends
    }

    /** Takes the given role, and requests the votes of all other members. */
    private void campaign(Role role) {
        // exercise week7/campaign
        restartTimer();
        state.role = role;
        voters.clear();
        for (String member : state.log.members().all()) {
            if (!member.equals(state.self)) {
                state.send(member, newVoteRequest());
            }
        }
        count(state.self);
        // exercise ends
    }

    /** Returns a RequestVote for this node's current role, term and log. */
    private Vote newVoteRequest() {
        boolean pre = state.role == Role.PRE_CANDIDATE;
        return new Vote(state.self, state.term, pre, state.log.lastIndex(), state.log.lastTerm());
    }

    /** Counts a vote. A majority turns a candidate into the leader. */
    private void count(String voter) {
        if (state.role == Role.PRE_CANDIDATE) {
            countPreVote(voter);
            return;
        }
        // exercise week7/lead
        if (state.applies(Rule.MAJORITY, isMajorityWith(voter))) {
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

    /** Handles a response to this node's RequestVote. */
    void voted(Voted answer) {
        if (answer.pre()) {
            onPreVoteResponse(answer);
            return;
        }
        // exercise week7/lead
        if (answer.granted() && state.role == Role.CANDIDATE) {
            count(answer.from());
        }
        // exercise ends
    }

    /** Handles another node's RequestVote, which has this node's current term. */
    void vote(Vote request) {
        if (request.pre()) {
            onPreVoteRequest(request);
            return;
        }
        // exercise week7/vote
        boolean granted = !state.applies(Rule.ONE_VOTE, hasVotedForAnother(request))
                && !state.applies(Rule.UP_TO_DATE, isLogOlder(request));
        decided(request.from(), granted);
        state.send(request.from(), new Voted(state.self, state.term, false, granted));
        // exercise ends
    }

    /** Returns whether this term's vote went to another node. */
    private boolean hasVotedForAnother(Vote request) {
        // exercise week7/vote
        return state.vote != null && !state.vote.equals(request.from());
        // exercise ends
    }

    /** Returns whether the candidate's log is behind this node's, so that it may lack a committed entry. */
    private boolean isLogOlder(Vote request) {
        // exercise week7/compare-logs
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

    /** Tells a pre-candidate whether this node would vote for it. The request's term may be newer than this node's. */
    private void onPreVoteRequest(Vote request) {
        // exercise week7/pre-vote
        state.send(request.from(), new Voted(state.self, request.term(), true, !isLogOlder(request)));
        // exercise ends
    }

    private void onPreVoteResponse(Voted answer) {
        // exercise week7/pre-vote
        if (answer.granted() && state.role == Role.PRE_CANDIDATE) {
            countPreVote(answer.from());
        }
        // exercise ends
    }

    /** Counts a pre-vote. A majority starts the real election. */
    private void countPreVote(String voter) {
        // exercise week7/pre-vote
        if (state.applies(Rule.PRE_VOTE, isMajorityWith(voter))) {
            standForElection();
        }
        // exercise ends
    }
}
