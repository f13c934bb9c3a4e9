package kvstore.raft.store;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import kvstore.raft.Effect;
import kvstore.raft.Effect.Answer;
import kvstore.raft.Event;
import kvstore.raft.Message;
import kvstore.raft.RaftNode;
import kvstore.raft.Settings;
import kvstore.raft.Status;
import kvstore.raft.Stored;
import kvstore.raft.Timeouts;
import org.jspecify.annotations.Nullable;

/**
 * A driver that connects a Raft node to its storage and state machine. It performs the node's effects in order. Because
 * saves are synchronous, that alone guarantees that state is persisted before any response is sent.
 *
 * <p><b>Errors.</b> After any exception, discard the replica and create a new one from the same storage.
 */
public final class Replica {
    /** The replica's output to the network and to clients. */
    public interface Outside {
        /** Sends a message, without any delivery guarantee. */
        void send(String to, Message message);

        /**
         * Responds to a client, if it is still waiting. For a read, the implementation may query the state machine
         * during this call.
         */
        void answer(Answer answer);
    }

    private final Function<Event, List<Effect>> node;
    private final Supplier<Status> status;
    private final Storage storage;
    private final StateMachine machine;
    private final Outside outside;

    /**
     * Starts a node from its persistent state.
     *
     * @param factory creates the node; null for a {@link RaftNode}
     */
    public Replica(
            @Nullable NodeFactory factory,
            String self,
            Storage storage,
            StateMachine machine,
            Timeouts timeouts,
            Settings settings,
            Outside outside)
            throws IOException {
        Stored stored = storage.load();
        machine.restore(stored.snapshot().state());
        if (factory == null) {
            RaftNode guided = new RaftNode(self, stored, timeouts, settings);
            this.node = guided::step;
            this.status = guided::status;
        } else {
            ObservedNode observed = new ObservedNode(self, factory.start(self, stored, timeouts, settings), stored);
            this.node = observed::step;
            this.status = observed::status;
        }
        this.storage = storage;
        this.machine = machine;
        this.outside = outside;
    }

    /** Delivers an event to the node and performs the resulting effects. */
    public void step(Event event) throws IOException {
        for (Effect effect : effectsOf(event)) {
            carryOut(effect);
        }
    }

    /** Replaces the applied log entries with a snapshot. Has no effect until a joining node knows the membership. */
    public void compact() throws IOException {
        step(new Event.Compact(status().commit(), machine.snapshot()));
    }

    /** Delivers an event to the node, for callers that perform its effects one at a time. */
    public List<Effect> effectsOf(Event event) {
        return node.apply(event);
    }

    /** Returns the node's current status. */
    public Status status() {
        return status.get();
    }

    /** Performs one effect. */
    public void carryOut(Effect effect) throws IOException {
        switch (effect) {
            case Effect.Save save -> storage.save(save);
            case Effect.Send(String to, Message message) -> outside.send(to, message);
            case Effect.Apply(var entry) -> machine.apply(entry);
            case Effect.Restore(var snapshot) -> machine.restore(snapshot.state());
            case Answer answer -> outside.answer(answer);
            case Effect.Because _ -> {} // only the simulator reads it
        }
    }
}
