package kvstore.raft;

import java.util.List;
import kvstore.raft.Effect.Answer;
import kvstore.raft.Effect.Result;
import kvstore.raft.Message.Append;
import kvstore.raft.Message.Appended;
import kvstore.raft.Message.Install;
import kvstore.raft.Message.Vote;
import kvstore.raft.Message.Voted;
import org.jspecify.annotations.Nullable;

/** One Raft node, as a deterministic state machine without I/O. The package documentation describes how to drive it. */
public final class RaftNode {
    private final State state;
    private final Elections elections;
    private final Follower follower;
    private @Nullable Leader leader;

    /**
     * Starts a node.
     *
     * @param self the node's name, as used in {@link Members}
     * @param stored the node's persistent state; its snapshot must already be restored into the state machine
     */
    public RaftNode(String self, Stored stored, Timeouts timeouts, Settings settings) {
        this.state = new State(self, stored, settings);
        this.elections = new Elections(state, timeouts);
        this.follower = new Follower(state);
    }

    /** The node's only input. The caller must perform all returned effects, in order, before the next call. */
    public List<Effect> step(Event event) {
        switch (event) {
            case Event.Received(Message message) -> screen(message);
            case Event.Compact compact -> compact(compact);
            case Event _ when leader != null -> leader.handle(event);
            case Event.Tick() -> elections.tick();
            case Event.Write(Command command) -> state.then(new Answer(command.request(), Result.NOT_LEADER));
            case Event.Read(Request request) -> state.then(new Answer(request, Result.NOT_LEADER));
            case Event.Change _ -> {} // the operator retries at the leader
        }
        if (leader == null && state.role == Role.LEADER) {
            leader = new Leader(state);
        }
        if (leader != null && state.role != Role.LEADER) {
            follow(null); // the leader stepped down on its own
        }
        return state.takeEffects();
    }

    /** Returns the node's current status. */
    public Status status() {
        return new Status(state.role, state.term, state.vote, state.leader, state.commit, state.log);
    }

    private void follow(@Nullable String newLeader) {
        state.role = Role.FOLLOWER;
        state.leader = newLeader;
        if (leader != null) {
            leader.leave();
            leader = null;
        }
    }

    /** Passes a message to {@link #receive}, except for the vote requests that must not raise the term (chapter 7.5). */
    private void screen(Message message) {
        if (message instanceof Vote && state.applies(Rule.LEADER_HEARD, elections.hearsLeader())) {
            return; // ignore its term too, or a removed node could depose every leader
        }
        if (message instanceof Vote vote && vote.pre() && vote.term() > state.term) {
            handle(message);
        } else {
            receive(message);
        }
    }

    /** Compares a message's term with this node's, and passes the message to {@link #handle} unless it is outdated. */
    private void receive(Message message) {
        // exercise week7/vote
        if (state.applies(Rule.NEWER_TERM, message.term() > state.term)) {
            enter(message.term());
        }
        if (state.applies(Rule.OLDER_TERM, message.term() < state.term)) {
            state.send(message.from(), new Voted(state.self, state.term, false, false)); // sends it the newer term
        } else {
            handle(message);
        }
        // exercise ends
    }

    /** Adopts a newer term seen in a message. */
    private void enter(long term) {
        // exercise week7/vote
        state.term = term;
        state.vote = null;
        follow(null);
        // exercise ends
    }

    private void handle(Message message) {
        switch (message) {
            case Vote vote -> elections.vote(vote);
            case Voted voted -> elections.voted(voted);
            case Append append -> {
                follow(append.from());
                elections.restartTimer();
                follower.append(append);
            }
            case Install install -> {
                follow(install.from());
                elections.restartTimer();
                follower.install(install);
            }
            case Appended appended when leader != null -> leader.appended(appended);
            case Appended _ -> {} // this node has stepped down since its request
        }
    }

    /** Compacts the log, unless a newer snapshot has arrived meanwhile or the members at that index are unknown. */
    private void compact(Event.Compact compact) {
        // exercise week8/snapshot
        long index = compact.index();
        boolean isNewer = index > state.log.snapshot().index() && index <= state.commit;
        // The initial members are not in the log, so a joining node knows no members before a configuration entry.
        boolean canCompact = isNewer && !state.log.membersAt(index).all().isEmpty();
        if (state.applies(Rule.SNAPSHOT, canCompact)) {
            state.log.replaceBeginning(
                    new Snapshot(index, state.log.termAt(index), state.log.membersAt(index), compact.state()));
        }
        // exercise ends
    }
}
