package kvstore.raft.sim;

import java.io.IOException;
import kvstore.raft.Effect;
import kvstore.raft.Event;
import kvstore.raft.Settings;
import kvstore.raft.Snapshot;
import kvstore.raft.Status;
import kvstore.raft.Timeouts;
import kvstore.raft.store.NodeFactory;
import kvstore.raft.store.Replica;
import kvstore.raft.store.StateMachine;
import org.jspecify.annotations.Nullable;

/** The simulated machine of one node. It can lose power between any two effects, and its disk survives the crash. */
final class Host {
    private static final int NEVER = -1;

    /** Receives a host's lifecycle events and effects. */
    interface Observer {
        void started(Host host);

        /** Called after an effect was performed. */
        void done(Host host, Effect effect);

        void stopped(Host host);
    }

    private final @Nullable NodeFactory factory;
    private final String name;
    private final MemoryStorage disk;
    private final Timeouts timeouts;
    private final Settings settings;
    private final Replica.Outside outside;
    private final Observer observer;
    private StateInMemory state = new StateInMemory();
    private @Nullable StateMachine machine;
    private @Nullable Replica replica;
    private int effectsLeft = NEVER;

    Host(
            @Nullable NodeFactory factory,
            String name,
            Snapshot first,
            Timeouts timeouts,
            Settings settings,
            Replica.Outside outside,
            Observer observer) {
        this.factory = factory;
        this.name = name;
        this.disk = new MemoryStorage(first);
        this.timeouts = timeouts;
        this.settings = settings;
        this.outside = outside;
        this.observer = observer;
    }

    String name() {
        return name;
    }

    MemoryStorage disk() {
        return disk;
    }

    StateInMemory state() {
        return state;
    }

    boolean isUp() {
        return replica != null;
    }

    /** Returns the node's current status, or {@code null} if it is down. */
    @Nullable
    Status status() {
        return replica == null ? null : replica.status();
    }

    /** Starts the node. Returns false if it was already running. */
    boolean start() {
        if (replica != null) {
            return false;
        }
        disk.setFull(false);
        state = new StateInMemory();
        machine = new StateMachine(state, rule -> observer.done(this, new Effect.Because(rule)));
        try {
            replica = new Replica(factory, name, disk, machine, timeouts, settings, outside);
            observer.started(this);
            return true;
        } catch (IOException e) {
            throw new IllegalStateException("a disk in memory fails only when it is full: node=" + name, e);
        }
    }

    /** Schedules a crash after the given number of further effects. Returns false if the node is already down. */
    boolean crashAfter(int effects) {
        if (replica == null) {
            return false;
        }
        effectsLeft = effects;
        if (effects == 0) {
            stop();
        }
        return true;
    }

    /** Cancels all scheduled faults. Returns false if there were none. */
    boolean repair() {
        boolean wasDoomed = effectsLeft != NEVER || disk.isFull();
        effectsLeft = NEVER;
        disk.setFull(false);
        return wasDoomed;
    }

    private void stop() {
        effectsLeft = NEVER;
        replica = null;
        observer.stopped(this);
    }

    void step(Event event) {
        if (replica == null) {
            return;
        }
        for (Effect effect : replica.effectsOf(Decoded.event(event))) {
            if (!(effect instanceof Effect.Because) && !carryOut(replica, effect)) {
                stop();
                return;
            }
            observer.done(this, effect);
        }
    }

    private boolean carryOut(Replica running, Effect effect) {
        if (effectsLeft == 0) {
            return false;
        }
        effectsLeft -= effectsLeft == NEVER ? 0 : 1;
        try {
            running.carryOut(effect);
            return true;
        } catch (IOException full) {
            return false;
        }
    }

    void compact() {
        if (replica != null && machine != null) {
            try {
                step(new Event.Compact(replica.status().commit(), machine.snapshot()));
            } catch (IOException e) {
                throw new IllegalStateException("a state in memory does not fail: node=" + name, e);
            }
        }
    }
}
