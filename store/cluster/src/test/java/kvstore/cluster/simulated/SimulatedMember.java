package kvstore.cluster.simulated;

import static org.assertj.core.api.Assertions.fail;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import kvstore.CorruptionException;
import kvstore.consensus.CommittedLog;
import kvstore.consensus.Configuration;
import kvstore.consensus.Consensus;
import kvstore.consensus.NotAppliedException;
import kvstore.consensus.NotProposedException;
import kvstore.consensus.Peer;
import kvstore.consensus.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * One member's view of a {@link SimulatedLog}. It learns of leader changes and commits after a delay; until then a
 * deposed leader accepts proposals that never reach the log.
 */
final class SimulatedMember<E, R> implements Consensus<E, R> {
    private final Peer self;
    private final SimulatedLog log;
    private final Simulation simulation;
    private final StateMachine<E, R> machine;

    /** Proposals in flight, in order. */
    private final Queue<Proposal<R>> proposed = new ArrayDeque<>();

    /** Proposals that are committed without this member knowing yet, by index. */
    private final Map<Long, CompletableFuture<R>> committed = new HashMap<>();

    private long term;
    private @Nullable String leader;

    /** The index at which this member became leader. */
    private long leadsFrom;

    /** The last applied index. */
    private long applied;

    /** The index of the oldest log entry that this member can still send to a peer. */
    private long first;

    private boolean idle;
    private boolean cutOff;
    private boolean closed;
    private boolean isInRepair;
    private Consumer<IOException> diskFailed = failure -> {
        throw new UncheckedIOException(failure);
    };

    private record Proposal<R>(long term, ByteString content, CompletableFuture<R> result) {}

    SimulatedMember(Peer self, SimulatedLog log, Simulation simulation, StateMachine<E, R> machine) {
        this.self = self;
        this.log = log;
        this.simulation = simulation;
        this.machine = machine;
    }

    void start() throws IOException {
        applied = machine.open().index();
        first = applied + 1;
        log.join(this);
        hear();
    }

    Peer self() {
        return self;
    }

    /** Sets whether this member is partitioned from the others in both directions. */
    void cutOff(boolean now) {
        cutOff = now;
    }

    /** Sets the reaction to an error that stops this member. By default, the test fails. */
    void whenDiskFails(Consumer<IOException> reaction) {
        diskFailed = reaction;
    }

    boolean isCutOff() {
        return cutOff;
    }

    boolean isUpToDate() {
        return !closed && term == log.term() && applied == log.last();
    }

    /** Receives updates from the other members, repeatedly until there are none. */
    private void hear() {
        if (closed) {
            return;
        }
        if (!cutOff) {
            hearWhoLeads();
            sendProposals();
            try {
                if (!isTooFarBehind() || takeCopy()) {
                    apply(applied + simulation.draw((int) (log.last() - applied) + 1));
                }
            } catch (IOException e) {
                diskFailed.accept(e);
                return;
            }
        }
        idle = true;
        if (!isUpToDate() || !proposed.isEmpty()) {
            wake();
        }
    }

    /** Schedules the next update, unless one is scheduled. */
    void wake() {
        if (idle) {
            idle = false;
            simulation.soon(this::hear);
        }
    }

    private void hearWhoLeads() {
        if (term < log.term()) {
            term = log.term();
            leader = log.leader();
            leadsFrom = log.beginningOfTerm();
            forgetProposals("another member leads now");
        }
    }

    /** Abandons the pending proposals. They may still be committed. */
    private void forgetProposals(String why) {
        Queue<CompletableFuture<R>> forgotten = new ArrayDeque<>(committed.values());
        proposed.forEach(proposal -> forgotten.add(proposal.result));
        committed.clear();
        proposed.clear();
        forgotten.forEach(proposal -> proposal.completeExceptionally(new IOException(why)));
    }

    private void sendProposals() {
        for (int some = simulation.draw(proposed.size() + 1); some > 0 && log.hasQuorum(); some--) {
            Proposal<R> next = proposed.remove();
            committed.put(log.append(new SimulatedLog.Entry(next.term, next.content)), next.result);
        }
    }

    private boolean isTooFarBehind() {
        SimulatedMember<?, ?> source = log.member(leader);
        return source != null && source != this && !source.closed && applied + 1 < source.first;
    }

    /** Returns whether a snapshot from the leader has been installed. */
    private boolean takeCopy() throws IOException {
        if (isInRepair) {
            return false;
        }
        try {
            machine.fetch(Objects.requireNonNull(log.member(leader)).self, 0);
        } catch (CorruptionException ofTheLeader) {
            return false;
        }
        machine.keepFetched();
        applied = machine.adopt().index();
        first = applied + 1;
        return true;
    }

    private void apply(long last) throws IOException {
        while (applied < last) {
            long index = applied + 1;
            SimulatedLog.Entry entry = log.entry(index);
            CompletableFuture<R> proposal = committed.remove(index);
            ByteString content = entry.content();
            if (content != null) {
                CompletableFuture<R> result = proposal == null ? new CompletableFuture<>() : proposal;
                try {
                    result.complete(machine.apply(entry.term(), index, machine.decode(content.asReadOnlyByteBuffer())));
                } catch (NotAppliedException e) {
                    result.completeExceptionally(e);
                }
            }
            applied = index;
            machine.advance(index);
        }
    }

    @Override
    public CompletableFuture<R> propose(E entry) {
        if (closed || !self.id().equals(leader)) {
            return CompletableFuture.failedFuture(new IOException("this member does not lead"));
        }
        Proposal<R> proposal =
                new Proposal<>(term, ByteString.copyFrom(machine.encode(entry)), new CompletableFuture<>());
        proposed.add(proposal);
        wake();
        return proposal.result;
    }

    /** Confirms leadership with the other members, which respond after a delay. */
    @Override
    public CompletableFuture<Long> readIndex() {
        if (!leads()) {
            return CompletableFuture.failedFuture(new NotProposedException("this member does not lead"));
        }
        CompletableFuture<Long> answer = new CompletableFuture<>();
        long known = log.lastApplied();
        long asked = term;
        simulation.soon(() -> {
            boolean follow = !cutOff && log.hasQuorum() && log.isLedBy(self.id(), asked);
            simulation.soon(() -> {
                if (follow) {
                    answer.complete(known);
                } else {
                    answer.completeExceptionally(new NotProposedException("the others do not follow"));
                }
            });
        });
        return answer;
    }

    @Override
    public boolean leads() {
        return !closed && self.id().equals(leader) && applied >= leadsFrom;
    }

    @Override
    public Optional<Peer> leader() {
        return configuration().voters().stream()
                .filter(voter -> voter.id().equals(leader))
                .findFirst();
    }

    @Override
    public long term() {
        return term;
    }

    @Override
    public long lastIndex() {
        return applied;
    }

    @Override
    public long committed() {
        return applied;
    }

    @Override
    public Configuration configuration() {
        return log.configuration();
    }

    @Override
    public boolean isChanging() {
        return false;
    }

    @Override
    public boolean isMajority(Set<String> others) {
        long agree = configuration().voters().stream()
                .map(Peer::id)
                .filter(id -> id.equals(self.id()) || others.contains(id))
                .count();
        return agree > configuration().voters().size() / 2;
    }

    @Override
    public void change(Configuration wanted) throws IOException {
        requireLead();
        log.change(wanted);
    }

    @Override
    public void handOver(String id) throws IOException {
        requireLead();
        log.elect(id);
    }

    @Override
    public void stepDown() throws IOException {
        requireLead();
        log.elect(simulation.oneOf(configuration().voters()).id());
    }

    private void requireLead() throws IOException {
        if (cutOff || !log.isLedBy(self.id(), term)) {
            throw new NotProposedException("this member does not lead");
        }
    }

    @Override
    public void shortenLog() throws IOException {
        first = machine.durable().index() + 1;
    }

    @Override
    public CommittedLog openForRepair() {
        isInRepair = true;
        return new CommittedLog() {
            @Override
            public void read(long index, Reader reader) throws IOException {
                if (index < first || index > applied) { // the repair would catch an error, and try again
                    simulation.after(0, () -> fail("a repair has replayed entry " + index + ", which the log lacks"));
                }
                SimulatedLog.Entry entry = log.entry(index);
                ByteString content = entry.content();
                if (content != null) {
                    reader.take(entry.term(), index, content.asReadOnlyByteBuffer());
                }
            }

            @Override
            public boolean awaitsSnapshot() {
                return isTooFarBehind();
            }

            @Override
            public void close() {
                isInRepair = false;
            }
        };
    }

    @Override
    public boolean isAlive() {
        return !closed;
    }

    @Override
    public void close() throws IOException {
        closed = true;
        forgetProposals("this member is stopping");
        machine.close();
    }
}
