package kvstore.cluster.ratis;

import static kvstore.cluster.contacts.TimingOption.REPLICA_CLOSE_TIMEOUT;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.CorruptionException;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.health.StallClock;
import kvstore.consensus.CommittedLog;
import kvstore.consensus.Configuration;
import kvstore.consensus.Consensus;
import kvstore.consensus.Peer;
import kvstore.consensus.StateMachine;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A Raft member implemented with Apache Ratis. Thread-safe. */
public final class RatisMember<E, R> implements Consensus<E, R> {
    private static final Logger LOG = LoggerFactory.getLogger(RatisMember.class);

    private final RaftServer server;
    private final RaftServer.Division division;
    private final RatisMachine<E, R> machine;
    private final LogWriter<E, R> log;
    private final RatisMembership configuration;
    private final RaftMetadata metadata;
    private final Watermark watermark;
    private final LogRetention retention;
    private final ReadIndex reads;
    private final Duration closeTimeout;
    private final StallClock commitStall = new StallClock(System::nanoTime);
    private final StallClock entryStall = new StallClock(System::nanoTime);
    private final StallClock voteStall = new StallClock(System::nanoTime);

    private RatisMember(
            RaftServer server,
            RaftServer.Division division,
            Requests requests,
            RatisMachine<E, R> machine,
            RaftMetadata metadata,
            Watermark watermark,
            LogRetention retention,
            ClusterTiming timing) {
        this.server = server;
        this.division = division;
        this.machine = machine;
        this.metadata = metadata;
        this.watermark = watermark;
        this.retention = retention;
        this.closeTimeout = timing.get(REPLICA_CLOSE_TIMEOUT);
        this.reads = new ReadIndex(this, timing.responseTimeout());
        this.log = new LogWriter<>(requests, server, division, machine);
        this.configuration = new RatisMembership(requests, server, division, timing, () -> {
            var _ = log.write(machine.nothing());
        });
    }

    /**
     * Starts the member from the state in its directory, or empty if there is none.
     *
     * @param directory the group's directory on this node
     * @param state the state machine's directory, which must exist if the member has run before
     * @param options provides the disk, and the memtable size from which the maximum log size is derived
     * @param receiver receives the messages from the peers; must be closed after this member
     */
    public static <E, R> RatisMember<E, R> start(
            Path directory,
            Path state,
            GroupSetup setup,
            StoreOptions options,
            StateMachine<E, R> stateMachine,
            Receiver receiver)
            throws IOException {
        PrivateField.resolveAll();
        PrivateMethod.resolveAll();
        Path files = RatisSettings.logOf(directory, setup.group());
        Watermark watermark = Watermark.of(directory, options.disk());
        watermark.require(files);
        watermark.require(state);
        options.disk().createDirectories(files); // Ratis would not fsync them
        RaftMetadata notes = new RaftMetadata(files);
        notes.restore(RaftMetadata.leftBy(directory));
        RatisMachine<E, R> machine = new RatisMachine<>(
                stateMachine,
                notes,
                (member, stored) -> {
                    StoreReplacement.requireContinuity(files, state, stored);
                    LogRecovery.run(files, watermark.entry(), stored);
                    Transport.of(member)
                            .configuration()
                            .recover(StoppedLog.of(directory, setup.group(), RealDisk.instance()), stored);
                },
                (member, firstInLog) -> new SnapshotAdmission(member, notes).fetch(stateMachine, firstInLog));
        RaftGroupId group = RaftGroupId.valueOf(setup.group());
        ClusterTiming timing = receiver.contacts().timing();
        RaftProperties settings = RatisSettings.of(directory, setup.turn(), timing);
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(setup.self().id()))
                .setGroup(RaftGroup.valueOf(group, setup.firstPeers()))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStateMachine(machine)
                .setProperties(settings)
                .setParameters(TransportType.with(receiver, notes))
                .build();
        Closeable shutdown = server;
        try {
            start(server);
            Requests requests = new Requests(group, server.getId());
            RaftServer.Division division = server.getDivision(group);
            shutdown = () -> MemberShutdown.run(division, notes.vote(), timing.get(REPLICA_CLOSE_TIMEOUT));
            machine.beforeLogCloses(CacheEviction.stopperOf(division.getRaftLog()));
            IdlePolling.end(server, division);
            Transport.of(division).configuration().enforce();
            watermark.commitIn(division);
            LogRetention retention = new LogRetention(files, division, machine, options, receiver);
            RatisMember<E, R> member =
                    new RatisMember<>(server, division, requests, machine, notes, watermark, retention, timing);
            member.raiseWatermark(); // from now on, missing files are an error
            CompletableFuture.delayedExecutor(
                            RatisSettings.waitsForTurnMillis(setup.turn()), TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> RatisSettings.waitForVotes(settings, timing));
            return member;
        } catch (IOException | RuntimeException | Error e) {
            try (var _ = shutdown) {
                if (e instanceof DamagedStoreException damaged && notes.isRecreated() && watermark.entry() < 0) {
                    throw damaged
                            .corruption(); // its first snapshot must pass SnapshotAdmission, so it is recreated again
                }
                throw e;
            }
        }
    }

    /** Starts the server, and unwraps the cause of a failure from Ratis' nested exceptions. */
    private static void start(RaftServer server) throws IOException {
        try {
            server.start();
        } catch (CompletionException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof IOException reason) {
                    throw reason;
                }
            }
            throw e;
        }
    }

    /** Throws if the files of any member have been deleted from a node's directory. */
    public static void requireFiles(Path node, Disk disk) throws IOException {
        Watermark.requireAll(node, disk);
    }

    /**
     * Preserves a closed member's vote and deletes its watermark, so that it can be recreated empty. Call before
     * deleting its files.
     */
    public static void forget(Path directory, UUID group, Disk disk) throws IOException {
        forget(directory, group, 0, disk);
    }

    /**
     * Like {@link #forget(Path, UUID, Disk)}, for a member whose vote may be corrupt.
     *
     * @param groupTerm the term of the group's leader after it has removed this member; replaces a term that is lost
     */
    public static void forget(Path directory, UUID group, long groupTerm, Disk disk) throws IOException {
        new RaftMetadata(RatisSettings.logOf(directory, group)).leaveVote(RaftMetadata.leftBy(directory), groupTerm);
        Watermark.remove(directory, disk);
    }

    /** Returns whether a member has run in this directory, and has not been {@linkplain #forget forgotten}. */
    public static boolean hasRun(Path directory, Disk disk) throws IOException {
        return Watermark.of(directory, disk).entry() != Watermark.NONE;
    }

    /** Returns whether an earlier member in this directory has been {@linkplain #forget forgotten}. */
    public static boolean isForgotten(Path directory, Disk disk) throws IOException {
        return disk.exists(RaftMetadata.leftBy(directory));
    }

    @Override
    public CompletableFuture<R> propose(E entry) {
        return log.write(entry);
    }

    @Override
    public boolean pipelinesEntries() {
        return followers().areDistant();
    }

    @Override
    public void announceCommits() {
        followers().announce(committed());
    }

    @Override
    public void expectEntriesEvery(long nanos) {
        followers().expectEntriesEvery(nanos);
    }

    private PreferredFollowers followers() {
        return Transport.of(division).orderOf(division.getMemberId().getGroupId());
    }

    @Override
    public CompletableFuture<Long> readIndex() {
        return reads.next();
    }

    @Override
    public CompletableFuture<Long> readIndex(String follower, long followerTerm) {
        return reads.nextFor(follower, followerTerm);
    }

    /** Sets how the peers are probed to confirm this member's leadership for reads. */
    public void confirmBy(TermProbe others) {
        reads.ask(others);
    }

    /** Records the term that a peer has reported. */
    public void heard(String id, long round, long term) {
        reads.heard(id, round, term);
    }

    @Override
    public boolean leads() {
        return division.getInfo().isLeader() && division.getInfo().isLeaderReady();
    }

    @Override
    public Optional<Peer> leader() {
        RaftPeerId id = division.getInfo().getLeaderId();
        return Optional.ofNullable(id == null ? null : division.getRaftConf().getPeer(id))
                .map(RatisPeers::peer);
    }

    /**
     * Returns the leader's id. Unlike {@link #leader}, this includes a leader that is not yet in this member's
     * configuration.
     */
    public Optional<String> leaderId() {
        return Optional.ofNullable(division.getInfo().getLeaderId()).map(RaftPeerId::toString);
    }

    @Override
    public long term() {
        return division.getInfo().getCurrentTerm();
    }

    @Override
    public long lastIndex() {
        return Math.max(0, division.getRaftLog().getNextIndex() - 1);
    }

    @Override
    public long committed() {
        return division.getRaftLog().getLastCommittedIndex();
    }

    /** Returns how long this leader has committed nothing although entries wait; zero on a follower. Call periodically. */
    public Duration commitStall() {
        long committed = committed();
        return commitStall.observe(committed, division.getInfo().isLeader() && lastIndex() > committed);
    }

    /** Returns whether reachable followers that form a quorum by themselves have long been waiting for this leader's fsync. */
    public boolean isFsyncOutrun() {
        return followers().running().stream()
                        .filter(LogSender::waitsForLeadersFsync)
                        .count()
                > division.getRaftConf().getCurrentPeers().size() / 2;
    }

    /** Sets whether a leader withholds its heartbeats. Unlike a transfer, that causes a failover without any disk I/O. */
    public void setResigning(boolean resigning) {
        Transport.of(division).setResigning(resigning);
    }

    /** Returns how long this member has waited for its disk to store an entry or a vote. Call periodically. */
    public Duration fsyncStall() throws IOException {
        long flushed = division.getRaftLog().getFlushIndex();
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        Duration ofEntry = entryStall.observe(flushed, last != null && last.getIndex() > flushed);
        Duration ofVote = voteStall.observe(division.getInfo().getCurrentTerm(), metadata.isWritingVote());
        return Collections.max(List.of(ofEntry, ofVote));
    }

    @Override
    public Configuration configuration() {
        return configuration.members();
    }

    @Override
    public boolean isChanging() {
        return configuration.isChanging();
    }

    @Override
    public boolean isMajority(Set<String> others) {
        return configuration.isMajority(others);
    }

    @Override
    public void change(Configuration wanted) throws IOException {
        configuration.change(wanted);
    }

    @Override
    public void abandonCatchUp(String id) throws IOException {
        configuration.abandonCatchUp(id);
    }

    @Override
    public void handOver(String id) throws IOException {
        configuration.handOver(id);
    }

    @Override
    public void stepDown() throws IOException {
        configuration.stepDown();
    }

    @Override
    public void shortenLog() throws IOException {
        retention.look();
    }

    @Override
    public Optional<CorruptionException> damage() {
        return retention.damage();
    }

    /** Returns a warning for each member that the writes may keep from catching up after a snapshot. */
    public List<String> catchUpWarnings() {
        return retention.warnings();
    }

    @Override
    public CommittedLog openForRepair() throws IOException {
        return new RepairLog(division.getRaftLog(), machine.replacementPermit());
    }

    /** Sets the condition under which this member takes no entries from its leader, but still follows it. */
    public void declineEntriesWhen(BooleanSupplier condition) {
        Transport.of(division).entries().declineWhen(condition);
    }

    /** Sets the count of the entries that a fault keeps this member from purging. It declines entries if they are too many. */
    public void limitUnpurgeable(LongSupplier entries) {
        Transport.of(division).entries().countPinnedBy(entries);
    }

    /** Sets the condition under which no log entries are retained for other members. */
    public void releaseLogWhen(BooleanSupplier isDiskFull) {
        retention.releaseWhen(isDiskFull);
    }

    /** Sets the condition under which the log is retained for absent members even if a snapshot would be smaller. */
    public void preferLogWhen(BooleanSupplier condition) {
        retention.preferLogWhen(condition);
    }

    @Override
    public boolean isAlive() {
        return division.getInfo().isAlive()
                && !machine.hasLogFailed()
                && !metadata.vote().hasStopped();
    }

    @Override
    public boolean mayBeRemoved() {
        return Transport.of(division).wasRejectedAsRemoved();
    }

    /**
     * Demotes the only other voter, which is permanently lost, to a learner. Takes effect at this member's next start.
     * No acknowledged write is lost, because everything that two voters commit is on both disks.
     *
     * @param directory the group's directory on this node
     * @throws IllegalArgumentException if there are further voters, which may have newer entries than this member
     */
    public void takeVoteOf(String lost, Path directory) throws IOException {
        RaftConfiguration latest = division.getRaftConf();
        Set<String> both = Set.of(server.getId().toString(), lost);
        Set<String> voters = Stream.concat(latest.getCurrentPeers().stream(), latest.getPreviousPeers().stream())
                .map(voter -> voter.getId().toString())
                .collect(Collectors.toSet());
        // The log may end with an uncommitted configuration, so also check the recorded one, which is committed.
        if (!voters.equals(both)
                || !RecordedMembers.votersOf(
                                directory, division.getMemberId().getGroupId().getUuid())
                        .equals(both)) {
            throw new IllegalArgumentException(
                    "a node can continue alone only in a group of two voters; with more, the others may have newer data: "
                            + voters.stream().sorted().collect(Collectors.joining(", ")));
        }
        RaftConfigurationProto.Builder alone = RaftConfigurationProto.newBuilder();
        for (RaftPeer voter : latest.getCurrentPeers()) {
            if (voter.getId().equals(server.getId())) {
                alone.addPeers(voter.getRaftPeerProto());
            } else {
                alone.addListeners(voter.getRaftPeerProto());
            }
        }
        latest.getCurrentPeers(RaftPeerRole.LISTENER)
                .forEach(learner -> alone.addListeners(learner.getRaftPeerProto()));
        machine.notifyConfigurationChanged(term(), division.getRaftLog().getNextIndex(), alone.build());
        if (machine.hasLogFailed()) {
            throw new IOException(
                    "the disk is not writable, so the other voter was not demoted; free up space, and try again");
        }
    }

    /** Repeats a failed write of the term and the vote. Call periodically. */
    public void repeatLostVoteWrite() throws IOException {
        LostVoteWrite.repeat(division);
    }

    /** Raises the watermark to the entries that this member must never lose. Call periodically. */
    public void raiseWatermark() throws IOException {
        RaftLog written = division.getRaftLog();
        watermark.raise(Math.min(written.getLastCommittedIndex(), written.getFlushIndex()));
    }

    @Override
    public void close() throws IOException {
        reads.close();
        boolean worked = isAlive();
        MemberShutdown.run(division, metadata.vote(), closeTimeout);
        if (worked) {
            raiseLastWatermark();
        }
    }

    /**
     * Raises the watermark a last time, on a best-effort basis. The watermark may lag, so a full or failing disk does
     * not prevent closing.
     */
    private void raiseLastWatermark() {
        try {
            raiseWatermark();
        } catch (IOException e) {
            LOG.warn(
                    "cannot advance the log watermark, so a loss of the last log entries would go undetected: {}",
                    e.getMessage());
        }
    }
}
