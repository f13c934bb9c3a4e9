package kvstore.cluster.ratis;

import static kvstore.cluster.contacts.TimingOption.REPLICA_CLOSE_TIMEOUT;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import kvstore.CorruptionException;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.consensus.CommittedLog;
import kvstore.consensus.Configuration;
import kvstore.consensus.Consensus;
import kvstore.consensus.Peer;
import kvstore.consensus.StateMachine;
import kvstore.io.RealDisk;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A Raft member implemented with Apache Ratis. Thread-safe. */
public final class RatisMember<E, R> implements Consensus<E, R> {
    private static final Logger LOG = LoggerFactory.getLogger(RatisMember.class);

    private final RaftServer.Division division;
    private final RatisMachine<E, R> machine;
    private final LogWriter<E, R> log;
    private final RatisMembership configuration;
    private final RaftMetadata metadata;
    private final Watermark watermark;
    private final LogRetention retention;
    private final ReadIndex reads;
    private final LogStalls stalls;
    private final Duration closeTimeout;

    private RatisMember(
            RaftServer server,
            RaftServer.Division division,
            Requests requests,
            RatisMachine<E, R> machine,
            RaftMetadata metadata,
            Watermark watermark,
            LogRetention retention,
            ClusterTiming timing) {
        this.division = division;
        this.machine = machine;
        this.metadata = metadata;
        this.watermark = watermark;
        this.retention = retention;
        this.closeTimeout = timing.get(REPLICA_CLOSE_TIMEOUT);
        this.reads = new ReadIndex(this, timing.responseTimeout());
        this.stalls = new LogStalls(division, metadata);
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
        FinalFields.requireMutable();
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

    public LogStalls stalls() {
        return stalls;
    }

    /** Sets whether a leader withholds its heartbeats. Unlike a transfer, that causes a failover without any disk I/O. */
    public void setResigning(boolean resigning) {
        Transport.of(division).setResigning(resigning);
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

    /** Sets how the log responds to a lack of space. Call before the first {@link #shortenLog}. */
    public void setSpacePolicy(SpacePolicy policy) {
        retention.setPolicy(policy);
        Transport.of(division).entries().setPolicy(policy);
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
        RaftConfigurationProto alone = SoleVoter.configuration(division, lost, directory);
        machine.notifyConfigurationChanged(term(), division.getRaftLog().getNextIndex(), alone);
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
