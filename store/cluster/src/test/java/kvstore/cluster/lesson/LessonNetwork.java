package kvstore.cluster.lesson;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cluster.simulated.Simulation;
import kvstore.consensus.Configuration;
import kvstore.consensus.Peer;
import kvstore.consensus.StateMachine;
import kvstore.io.sim.SimulatedDisk;
import kvstore.raft.Message;
import kvstore.raft.Timeouts;
import kvstore.raft.store.LogStore;

/**
 * The simulated environment of the members: clocks, log stores, and a network that drops, reorders and duplicates
 * messages.
 */
final class LessonNetwork implements Closeable {
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final int ONE_IS_LOST_IN = 50;
    private static final int ONE_IS_REPEATED_IN = 50;

    private final Simulation simulation;
    private final Map<String, LessonMember<?, ?>> members = new TreeMap<>();

    /** The logs outlive the members, because a save is durable when it returns. */
    private final Map<String, KeyValueStore> logs = new TreeMap<>();

    private final Set<String> cutOff = new TreeSet<>();

    /** An action that may throw {@link IOException}. */
    interface Work {
        void run() throws IOException;

        /** Wraps this work for a simulation, which aborts if the work fails. */
        default Runnable unchecked() {
            return () -> {
                try {
                    run();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            };
        }
    }

    LessonNetwork(Simulation simulation) {
        this.simulation = simulation;
    }

    /** @param first the members of a new group; empty if this node joins an existing one */
    <E, R> LessonMember<E, R> start(Peer self, Configuration first, StateMachine<E, R> machine) throws IOException {
        KeyValueStore store = logs.get(self.id());
        if (store == null) {
            store = StorageEngine.named("map")
                    .open(Path.of("/log"), StoreOptions.defaults().withDisk(new SimulatedDisk()));
            logs.put(self.id(), store);
        }
        LogStore log = new LogStore(store, first.voters().stream().map(Peer::id).toList());
        int shortest = Driver.SETTINGS.electionTicks();
        Timeouts timeouts = (term, attempt) -> shortest + simulation.draw(shortest);
        MemberEnvironment surroundings = new Link(self);
        LessonMember<E, R> member = new LessonMember<>(
                self.id(), new Driver<>(self.id(), first, log, machine, timeouts, surroundings), surroundings);
        members.put(self.id(), member);
        simulation.soon(() -> tick(member));
        return member;
    }

    private void tick(LessonMember<?, ?> member) {
        if (member.isAlive()) {
            member.tick();
            simulation.after(TICK_NANOS, () -> tick(member));
        }
    }

    /** Returns the member most recently started with this id. */
    LessonMember<?, ?> member(String id) {
        return Objects.requireNonNull(members.get(id), id);
    }

    void cutOff(String id) {
        cutOff.add(id);
    }

    void reconnect(String id) {
        cutOff.remove(id);
    }

    private boolean isThere(String id) {
        return members.containsKey(id) && member(id).isAlive() && !cutOff.contains(id);
    }

    private final class Link implements MemberEnvironment {
        private final Peer self;

        Link(Peer self) {
            this.self = self;
        }

        @Override
        public void send(String to, Message message) {
            carry(to, () -> {
                if (isThere(self.id()) || !(message instanceof Message.Install)) { // no snapshot from a lost node
                    member(to).receive(self, message);
                }
            });
        }

        @Override
        public void hurry(String to, long term, String heir) {
            carry(to, () -> member(to).hurry(term, heir));
        }

        private void carry(String to, Work arrival) {
            if (cutOff.contains(self.id()) || simulation.oneIn(ONE_IS_LOST_IN)) {
                return;
            }
            for (int left = simulation.oneIn(ONE_IS_REPEATED_IN) ? 2 : 1; left > 0; left--) {
                simulation.soon(() -> {
                    if (isThere(to)) {
                        arrival.unchecked().run();
                    }
                });
            }
        }

        @Override
        public void await(BooleanSupplier done) {
            simulation.runUntil(done);
        }
    }

    @Override
    public void close() throws IOException {
        for (KeyValueStore log : logs.values()) {
            log.close();
        }
    }
}
