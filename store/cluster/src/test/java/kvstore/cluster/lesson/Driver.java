package kvstore.cluster.lesson;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import kvstore.consensus.Configuration;
import kvstore.consensus.NotProposedException;
import kvstore.consensus.Peer;
import kvstore.consensus.StateMachine;
import kvstore.raft.Command;
import kvstore.raft.Effect;
import kvstore.raft.Entry;
import kvstore.raft.Event;
import kvstore.raft.Log;
import kvstore.raft.Message;
import kvstore.raft.RaftNode;
import kvstore.raft.Request;
import kvstore.raft.Settings;
import kvstore.raft.Snapshot;
import kvstore.raft.Status;
import kvstore.raft.Stored;
import kvstore.raft.Timeouts;
import kvstore.raft.store.Storage;

/**
 * Executes the effects of a {@link RaftNode} for an on-disk state machine.
 *
 * <ol>
 *   <li>The node numbers log entries from 1, the state machine from 0.
 *   <li>A snapshot holds only the {@link MembershipAtIndex}. It represents the state machine's files, which must cover
 *   all its entries.
 *   <li>The state machine may be ahead of the node after a restart or snapshot transfer. Entries are not applied twice.
 * </ol>
 */
final class Driver<E, R> implements Closeable {
    static final Settings SETTINGS = new Settings(15, 3, 8);

    private final RaftNode node;
    private final Storage storage;
    private final StateMachine<E, R> machine;
    private final MemberEnvironment surroundings;
    private final MembershipAtIndex first;

    /**
     * Queued events. A response may trigger the next request immediately, and that request must wait until all effects
     * of the current event have been applied.
     */
    private final Queue<Event> events = new ArrayDeque<>();

    private final Map<Request, CompletableFuture<R>> writes = new LinkedHashMap<>();
    private final Map<Request, CompletableFuture<Long>> reads = new LinkedHashMap<>();
    private MembershipAtIndex roster;
    private long inMachine;
    private long appliedTerm;
    private long requests;
    private boolean closed;

    /** @param first the members of a new group; empty if this node joins an existing one */
    Driver(
            String self,
            Configuration first,
            Storage storage,
            StateMachine<E, R> machine,
            Timeouts timeouts,
            MemberEnvironment surroundings)
            throws IOException {
        Stored stored = storage.load();
        this.node = new RaftNode(self, stored, timeouts, SETTINGS);
        this.storage = storage;
        this.machine = machine;
        this.surroundings = surroundings;
        this.first = new MembershipAtIndex(first, first);
        this.inMachine = machine.open().index() + 1;
        this.roster = roster(stored.snapshot());
    }

    private MembershipAtIndex roster(Snapshot snapshot) {
        if (inMachine < snapshot.index()) {
            throw new IllegalStateException(
                    "the data lack entries that the log has dropped: data=" + inMachine + " log=" + snapshot.index());
        }
        return snapshot.index() == 0 ? first : MembershipAtIndex.decode(snapshot.state());
    }

    Status status() {
        return node.status();
    }

    MembershipAtIndex roster() {
        return roster;
    }

    /** Returns whether an entry of the current term was applied, and therefore all entries of earlier terms. */
    boolean hasAppliedThisTerm() {
        return appliedTerm == status().term();
    }

    boolean isClosed() {
        return closed;
    }

    void write(E entry, CompletableFuture<R> result) {
        Request request = nextRequest();
        writes.put(request, result);
        step(new Event.Write(new Command(request, machine.encode(entry))));
    }

    CompletableFuture<Long> read() {
        Request request = nextRequest();
        CompletableFuture<Long> index = new CompletableFuture<>();
        reads.put(request, index);
        step(new Event.Read(request));
        return index;
    }

    /** Unique across processes, because only leaders issue requests and a leader never restarts within its term. */
    private Request nextRequest() {
        return new Request("term " + status().term(), ++requests);
    }

    /** Transfers the files before saving the snapshot. In the opposite order, a crash in between would leave a gap. */
    void receive(Peer from, Message message) throws IOException {
        if (message instanceof Message.Install install
                && install.term() >= status().term()
                && install.snapshot().index() > inMachine) {
            machine.fetch(from, 0);
            machine.keepFetched();
            inMachine = machine.adopt().index() + 1;
        }
        step(new Event.Received(message));
    }

    void compact() throws IOException {
        Log log = status().log();
        long last = Math.min(machine.durable().index() + 1, status().commit());
        MembershipAtIndex then = roster(log.snapshot());
        for (long index = log.snapshot().index() + 1; index <= last; index++) {
            then = then.after(log.get(index));
        }
        step(new Event.Compact(last, then.encode()));
    }

    /**
     * Advances the clock until the node neither leads nor follows a leader, and requests votes. Raft is safe at any
     * clock rate and with any message loss.
     *
     * @param silently whether the node's messages are dropped
     */
    void skipTimeout(boolean silently) throws IOException {
        boolean asks = false;
        for (int tick = 0; !asks && tick <= 3 * SETTINGS.electionTicks(); tick++) {
            for (Effect effect : node.step(new Event.Tick())) {
                asks |= effect instanceof Effect.Send send && send.message() instanceof Message.Vote;
                if (!silently || !(effect instanceof Effect.Send)) {
                    carryOut(effect);
                }
            }
        }
    }

    void step(Event event) {
        events.add(event);
        if (events.size() > 1) {
            return;
        }
        try {
            for (; !events.isEmpty(); events.remove()) {
                for (Effect effect : node.step(events.element())) {
                    carryOut(effect);
                }
            }
        } catch (IOException e) {
            closed = true;
            throw new UncheckedIOException(e);
        }
    }

    private void carryOut(Effect effect) throws IOException {
        if (effect instanceof Effect.Save save) {
            storage.save(save);
        } else if (effect instanceof Effect.Send send) {
            surroundings.send(send.to(), send.message());
        } else if (effect instanceof Effect.Apply apply) {
            apply(apply.entry());
        } else if (effect instanceof Effect.Restore restore) {
            roster = roster(restore.snapshot());
        } else if (effect instanceof Effect.Answer answer) {
            answer(answer.request(), answer.result());
        }
    }

    private void apply(Entry entry) throws IOException {
        roster = roster.after(entry);
        appliedTerm = entry.term();
        if (entry.index() <= inMachine) {
            return;
        }
        inMachine = entry.index();
        Command command = entry.command();
        if (command != null && !MembershipAtIndex.isAnnouncement(command)) {
            R result =
                    machine.apply(entry.term(), entry.index() - 1, machine.decode(ByteBuffer.wrap(command.change())));
            CompletableFuture<R> write = writes.remove(command.request());
            if (write != null) {
                write.complete(result);
            }
        }
        machine.advance(entry.index() - 1);
    }

    /** A completed write already has its result at this point. */
    private void answer(Request request, Effect.Result result) {
        CompletableFuture<Long> read = reads.remove(request);
        CompletableFuture<?> waiting = read != null ? read : writes.remove(request);
        if (read != null && result == Effect.Result.DONE) {
            read.complete(status().commit() - 1);
        } else if (waiting != null) {
            waiting.completeExceptionally(
                    result == Effect.Result.NOT_LEADER
                            ? new NotProposedException("this member does not lead")
                            : new IOException("this member leads no more"));
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        List.copyOf(writes.keySet()).forEach(write -> answer(write, Effect.Result.UNKNOWN));
        List.copyOf(reads.keySet()).forEach(read -> answer(read, Effect.Result.NOT_LEADER));
        machine.close();
    }
}
