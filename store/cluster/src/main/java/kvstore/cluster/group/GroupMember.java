package kvstore.cluster.group;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import kvstore.cluster.contacts.AddressBook;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.contacts.Partitions;
import kvstore.cluster.contacts.VotingRight;
import kvstore.cluster.state.Bootstrap;
import kvstore.cluster.state.ExtensionState;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.KeyHistory;
import kvstore.cluster.state.LockTable;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.v1.Checksum;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.Placement;
import kvstore.cluster.v1.ReplicaHealth;
import kvstore.cluster.v1.RestoreState;
import kvstore.cluster.v1.RestoreStep;
import kvstore.cluster.v1.SettingsReply;
import kvstore.consensus.Consensus;
import kvstore.consensus.NotProposedException;
import kvstore.net.Durations;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Found;
import kvstore.net.v1.Write;

/** One node's replica of a Raft group: the local store and the operations on the replicated log. Thread-safe. */
public final class GroupMember implements Closeable {
    /**
     * Maximum number of skipped client IDs. Each is tracked for ten minutes, so a thousand cost tens of milliseconds.
     */
    private static final int MAX_PASSED_OVER = 0x3FF;

    private final String group;
    private final Consensus<LogEntry, GroupStore.Applied> log;
    private final StoreMachine machine;
    private final Contacts contacts;
    private final Timer timer;
    private final GroupConfiguration configuration;
    private final GroupClock clock;
    private final Proposals proposals;

    /**
     * Creates the member and starts the group's clock.
     *
     * @param group the group's ID
     * @param log already running; closed with this object
     * @param machine the state machine of the log
     * @param timer closed with this object
     */
    public GroupMember(
            String group,
            Consensus<LogEntry, GroupStore.Applied> log,
            StoreMachine machine,
            Contacts contacts,
            Timer timer) {
        this.group = group;
        this.log = log;
        this.machine = machine;
        this.contacts = contacts;
        this.timer = timer;
        this.configuration = new GroupConfiguration(log);
        this.clock = new GroupClock(log, machine, timer);
        this.proposals = new Proposals(
                new StampCheck(log::propose, this::hasCurrentStamp)::propose,
                log::pipelinesEntries,
                clock::millis,
                clock::isNeeded,
                log::expectEntriesEvery,
                write -> TouchCounter.rewrittenBytes(write, this),
                timer);
        clock.start(proposals::proposeTime);
    }

    /** Proposes a write if this node is the leader. Completes when the write has been applied locally. */
    public CompletableFuture<Outcome> write(Write write) {
        return write(List.of(write)).get(0);
    }

    /** Proposes writes that arrived together. Each is applied or rejected independently. */
    public List<CompletableFuture<Outcome>> write(List<Write> writes) {
        return leads()
                ? proposals.write(writes)
                : writes.stream()
                        .map(write -> CompletableFuture.<Outcome>failedFuture(notLeading()))
                        .toList();
    }

    /** Proposes a write and its {@link kvstore.net.link.Successors} in one log entry, and returns their outcomes. */
    public CompletableFuture<List<Outcome>> writeTogether(Write first, List<Write> successors) {
        return leads() ? proposals.writeTogether(first, successors) : CompletableFuture.failedFuture(notLeading());
    }

    /** Defers new writes, except for steps of two-phase commits, and the expiry of keys until {@link #resumeWrites}. */
    public void pauseWrites() {
        proposals.pause();
    }

    public void resumeWrites() {
        proposals.resume();
    }

    /** Returns whether every write that is not deferred has been applied or has failed. */
    public boolean isIdle() {
        return proposals.isIdle();
    }

    /** Returns the unresolved transactions of the locally applied state. */
    public LockTable locks() {
        return LockTable.of(machine.store());
    }

    /** Returns the keys that the locally applied log has changed recently. */
    public KeyHistory history() {
        return KeyHistory.of(machine.store());
    }

    /** The locks come first: a part that is resolved in between has then changed the stamp. */
    private boolean hasCurrentStamp(Condition condition) {
        return leads()
                && locks().writersOf(condition.getKey()).isEmpty()
                && history().stamp(condition.getKey()) == condition.getStamp();
    }

    /** Allocates a client ID through the log. */
    public CompletableFuture<Long> newClient() {
        int passedOver = machine.store().progress().getClients() == 0 ? passedOver(UUID.fromString(group)) : 0;
        return propose(LogEntry.newBuilder().setNewClients(passedOver + 1))
                .thenApply(applied -> applied.firstClient() + passedOver);
    }

    /**
     * Returns how many client IDs a new group skips. A gRPC client that ignores the cluster ID may keep its ID from a
     * previous cluster at the same address, and would otherwise collide with a client of this one.
     */
    private static int passedOver(UUID group) {
        return (int) (group.getLeastSignificantBits() & MAX_PASSED_OVER);
    }

    /** Proposes a new placement to the cluster's first group. Completes when it has been applied locally. */
    public CompletableFuture<?> place(Placement placement) {
        return propose(LogEntry.newBuilder().setPlacement(placement));
    }

    /** Proposes a step of a restore. Completes when it has been applied locally. */
    public CompletableFuture<?> restore(RestoreStep step) {
        return propose(LogEntry.newBuilder().setRestore(step));
    }

    /** Returns the group's restore according to the locally applied state, which has no plan if none has begun. */
    public RestoreState restoreState() {
        return machine.store().restore();
    }

    /** Returns whether the group serves no clients, because it waits for a restore or is being restored. */
    public boolean isRestoring() {
        return machine.store().progress().getRestoring();
    }

    /** Makes all replicas compute a checksum at the same log index. Completes with that index. */
    public CompletableFuture<Long> takeChecksum() {
        return propose(LogEntry.newBuilder().setTakeChecksum(true))
                .thenApply(done -> machine.checksums().taken());
    }

    private CompletableFuture<GroupStore.Applied> propose(LogEntry.Builder entry) {
        return leads()
                ? log.propose(entry.setClockMillis(clockMillis()).build())
                : CompletableFuture.failedFuture(notLeading());
    }

    private NotProposedException notLeading() {
        return new NotProposedException(leader().map(member -> "node " + member.getId() + " leads, not this one")
                .orElse("the group has no leader now"));
    }

    /** Proposes a no-op entry and blocks until it has been applied locally. */
    public void writeNothing() throws IOException {
        try {
            log.propose(LogEntry.newBuilder().setClockMillis(clockMillis()).build())
                    .join();
        } catch (CompletionException e) {
            throw new IOException(
                    e.getCause() instanceof IOException refused ? refused.getMessage() : e.getMessage(), e);
        }
    }

    /** Returns the group's logical time. Valid only on the leader. */
    public long clockMillis() {
        return clock.millis();
    }

    /**
     * Returns whether this node is the leader, knows all committed entries, and may propose. It may already have been
     * deposed.
     */
    public boolean leads() {
        return log.leads() && !machine.isStalled();
    }

    /** Like {@link #leads}, but also true while this node applies no entries because of corruption. */
    public boolean isRaftLeader() {
        return log.leads();
    }

    /** Returns the leader, as far as this node knows. */
    public Optional<Member> leader() {
        return log.leader().map(Peers::node).map(addressBook()::now);
    }

    /** Returns the group's ID. */
    public String group() {
        return group;
    }

    public long term() {
        return log.term();
    }

    /** Returns the index of the last entry in the local log, which may be uncommitted. */
    public long lastIndex() {
        return log.lastIndex();
    }

    /** Returns this node's commit index. */
    public long committed() {
        return log.committed();
    }

    /** Returns the index of the last entry applied to the local store. */
    public long applied() {
        return machine.applied();
    }

    /** Returns the index of the last entry flushed to SSTables. */
    public long durable() {
        return machine.lastDurable().index();
    }

    /** Completes when the log has been applied locally up to the index. */
    public CompletableFuture<Void> reach(long index) {
        return machine.reach(index);
    }

    /**
     * ReadIndex barrier: completes when this replica contains every write acknowledged before the call. Works only on
     * the leader.
     */
    public CompletableFuture<Void> fresh() {
        return log.readIndex().thenCompose(machine::reach);
    }

    /** As {@link #fresh}, for a read on a follower; see {@link Consensus#readIndex(String, long)}. */
    public CompletableFuture<Void> freshFor(String follower, long followerTerm) {
        return log.readIndex(follower, followerTerm).thenCompose(machine::reach);
    }

    /** Reads a key from the locally applied state. */
    public Found get(ByteString key) throws IOException {
        long clock = ttlClockMillis();
        return use(store -> store.get(key, clock));
    }

    /** Returns the time from which reads measure TTLs, or 0 on a follower, which knows only the time of its log. */
    public long ttlClockMillis() {
        return leads() ? clockMillis() : 0;
    }

    /** An operation on the store. */
    @FunctionalInterface
    public interface Use<T> {
        T of(GroupStore store) throws IOException;
    }

    /** Runs an operation on the local store, and retries it if an installed snapshot replaces the store meanwhile. */
    public <T> T use(Use<T> work) throws IOException {
        while (true) {
            GroupStore used = machine.store();
            try {
                return work.of(used);
            } catch (IllegalStateException e) {
                if (machine.store() == used) {
                    throw e;
                }
            }
        }
    }

    /** Returns the shard placement, if this is the cluster's first group. */
    public Placement placement() {
        return machine.store().placement();
    }

    /** Returns the cluster's settings, if this is its first group. Each change produces a new map instance. */
    public Map<String, ByteString> settings() {
        return machine.store().settings();
    }

    /**
     * Returns the settings, and a log index that includes them. That is the commit index, read afterwards: the applied
     * index advances only after a change is visible and acknowledged.
     */
    public SettingsReply settingsWithIndex() {
        return SettingsReply.newBuilder()
                .putAllSettings(settings())
                .setIndex(committed())
                .build();
    }

    /** Returns the number of client IDs allocated, according to the locally applied state. */
    public long clients() {
        return machine.store().progress().getClients();
    }

    /** Returns the latency of log entries with writes, from proposal to local apply. */
    public Durations commits() {
        return proposals.commits();
    }

    /** Returns the size of the writes queued for proposal. */
    public long waitingBytes() {
        return proposals.waitingBytes();
    }

    /** Sets the listener that runs on the apply thread after each change of the store. It must return quickly. */
    public void whenAdvanced(Runnable listener) {
        machine.whenAdvanced(listener);
    }

    /** As {@link Consensus#announceCommits}. */
    public void announceCommits() {
        log.announceCommits();
    }

    /** Returns the state of the extension in the current store. */
    public ExtensionState extension() {
        return machine.store().extension();
    }

    /** Sets the listener that runs soon after each placement change. It must return quickly. */
    public void whenPlaced(Runnable listener) {
        machine.whenPlaced(listener);
    }

    /**
     * Returns the directory of the checkpoint from which that placement version's shards start. Delete it once they
     * have their data.
     */
    public Path divided(long placement) {
        return machine.divided(placement);
    }

    /** Returns the number of slots that the group owns, according to the locally applied state. */
    public int slotCount() {
        return machine.store().slotCount();
    }

    /** Returns the most recently completed local checksum. */
    public Checksum checksum() {
        return machine.checksums().last();
    }

    /** Returns the log index of the local checksum that is being computed, or 0. */
    public long runningChecksum() {
        return machine.checksums().running();
    }

    /** Returns the log index of the last local checksum that an I/O error has prevented, or 0. */
    public long failedChecksum() {
        return machine.checksums().failed();
    }

    /** Returns whether corruption has been found in the local store, and whether it keeps entries from being applied. */
    public ReplicaHealth health() {
        return machine.health();
    }

    /** Returns why this member could not apply an entry, with a suggested action, unless the cause was the disk. */
    public Optional<String> defect() {
        return machine.defect();
    }

    public boolean isAlive() {
        return log.isAlive() && !machine.hasDiskFailed();
    }

    /** Returns whether these other nodes plus this one form a quorum, in both the old and the new configuration. */
    public boolean isMajority(Set<String> others) {
        return log.isMajority(others);
    }

    /** Returns the state needed to reach other nodes. */
    public Contacts contacts() {
        return contacts;
    }

    public ClusterTiming timing() {
        return contacts.timing();
    }

    /** Returns the nodes with which this node exchanges no messages. */
    public Partitions partitions() {
        return contacts.partitions();
    }

    /** Returns the discovered addresses of other nodes. */
    public AddressBook addressBook() {
        return contacts.addressBook();
    }

    /** Returns this node's right to vote. */
    public VotingRight votingRight() {
        return contacts.votingRight();
    }

    /** Returns the group's configuration of voters and learners. */
    public GroupConfiguration configuration() {
        return configuration;
    }

    /** Returns all voters and learners. */
    public List<Member> members() {
        return configuration.members().all();
    }

    /** Transfers leadership to another voter if this node is the leader, and blocks until that voter leads. */
    public void handOver(String id) throws IOException {
        // In an idle group the transfer might otherwise not start. A stalled replica commits, but reports a failure.
        if (machine.isStalled()) {
            log.propose(machine.nothing()).handle((applied, failure) -> true).join();
        } else {
            writeNothing();
        }
        log.handOver(id);
    }

    /** Purges the log prefix that has been flushed to SSTables. Call periodically, from one thread at a time. */
    public void shortenLog() throws IOException {
        // While shards are starting, a lagging member must replay the split itself: a snapshot would contain only the
        // keys left after the split.
        if (!Bootstrap.haveStarted(placement())) {
            log.shortenLog();
        }
    }

    @Override
    public void close() throws IOException {
        timer.close();
        proposals.resume();
        proposals.waitNoLonger();
        log.close();
    }
}
