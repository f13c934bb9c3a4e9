package kvstore.cluster.lesson;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kvstore.consensus.Configuration;
import kvstore.consensus.Consensus;
import kvstore.consensus.MemberUnreachableException;
import kvstore.consensus.NotProposedException;
import kvstore.consensus.Peer;
import kvstore.raft.Event;
import kvstore.raft.Log;
import kvstore.raft.Members;
import kvstore.raft.Message;
import kvstore.raft.Role;
import kvstore.raft.Status;
import org.jspecify.annotations.Nullable;

/**
 * Adapts week 7's Raft node to a group member, adding learners and leadership transfer.
 *
 * <p><b>Threads.</b> Single-threaded, unlike the port's contract. A blocking call runs the {@link MemberEnvironment}
 * while it waits.
 */
final class LessonMember<E, R> implements Consensus<E, R> {
    private static final int TIMEOUT_TICKS = 10 * Driver.SETTINGS.electionTicks();

    private final String self;
    private final Driver<E, R> driver;
    private final MemberEnvironment surroundings;

    /** The log index that each peer has acknowledged since this member began to wait for it. */
    private final Map<String, Long> confirmed = new TreeMap<>();

    /** The index that each peer named in a rejection, until the next heartbeat asks about it. */
    private final Map<String, Long> rejected = new TreeMap<>();

    /** Peers that receive the log but are not members yet. */
    private List<Peer> invited = List.of();

    private boolean handsOver;
    private long ticks;

    LessonMember(String self, Driver<E, R> driver, MemberEnvironment surroundings) {
        this.self = self;
        this.driver = driver;
        this.surroundings = surroundings;
    }

    void tick() {
        driver.step(new Event.Tick());
        if (++ticks % Driver.SETTINGS.heartbeatTicks() == 0 && driver.status().role() == Role.LEADER) {
            greetLearners();
        }
    }

    /**
     * Sends heartbeats to the learners on the node's behalf. The node itself sends heartbeats only to voters, but it
     * sends missing entries to any member that responds to one.
     */
    private void greetLearners() {
        Status status = driver.status();
        Log log = status.log();
        Stream.concat(MembershipAtIndex.all(configuration()), invited.stream())
                .map(Peer::id)
                .filter(id -> !id.equals(self) && !log.members().contains(id))
                .distinct()
                .forEach(id -> surroundings.send(id, heartbeat(status, rejected.remove(id))));
    }

    /** The node may delay entries until it knows the match index, so a rejection is followed by a probe of its index. */
    private Message heartbeat(Status status, @Nullable Long probe) {
        Log log = status.log();
        long previous =
                probe == null || probe < log.snapshot().index() ? log.lastIndex() : Math.min(probe, log.lastIndex());
        return new Message.Append(self, status.term(), 0, previous, log.termAt(previous), List.of(), status.commit());
    }

    void receive(Peer from, Message message) throws IOException {
        if (message instanceof Message.Appended answer && answer.term() == term()) {
            (answer.accepted() ? confirmed : rejected).merge(from.id(), answer.index(), Math::max);
        }
        driver.receive(from, message);
    }

    /**
     * Signals that the leader of a term has stepped down for a successor. The successor starts an election now, and the
     * other nodes stop rejecting its vote requests (rule 9).
     */
    void hurry(long term, String heir) throws IOException {
        if (term == term()) {
            driver.skipTimeout(!heir.equals(self));
        }
    }

    @Override
    public CompletableFuture<R> propose(E entry) {
        if (!leads()) {
            return CompletableFuture.failedFuture(notLeading());
        }
        CompletableFuture<R> result = new CompletableFuture<>() {
            @Override
            public R join() {
                surroundings.await(this::isDone); // no other thread would complete it
                return super.join();
            }
        };
        driver.write(entry, result);
        return result;
    }

    @Override
    public CompletableFuture<Long> readIndex() {
        return leads() ? driver.read() : CompletableFuture.failedFuture(notLeading());
    }

    private static NotProposedException notLeading() {
        return new NotProposedException("this member does not lead");
    }

    @Override
    public boolean leads() {
        return isAlive() && !handsOver && driver.status().role() == Role.LEADER && driver.hasAppliedThisTerm();
    }

    @Override
    public Optional<Peer> leader() {
        String leader = driver.status().leader();
        return Stream.concat(
                        MembershipAtIndex.all(configuration()),
                        MembershipAtIndex.all(driver.roster().announced()))
                .filter(peer -> peer.id().equals(leader))
                .findFirst();
    }

    @Override
    public long term() {
        return driver.status().term();
    }

    @Override
    public long lastIndex() {
        return driver.status().log().lastIndex() - 1;
    }

    @Override
    public long committed() {
        return driver.status().commit() - 1;
    }

    @Override
    public Configuration configuration() {
        return driver.roster().current();
    }

    @Override
    public boolean isChanging() {
        return driver.status().log().members().isJoint();
    }

    @Override
    public boolean isMajority(Set<String> others) {
        Members members = driver.status().log().members();
        return isMajority(members.voters(), others) && (!members.isJoint() || isMajority(members.next(), others));
    }

    private boolean isMajority(List<String> voters, Set<String> others) {
        return voters.stream()
                        .filter(id -> id.equals(self) || others.contains(id))
                        .count()
                > voters.size() / 2;
    }

    @Override
    public void change(Configuration wanted) throws IOException {
        Event.Change change =
                new Event.Change(wanted.voters().stream().map(Peer::id).toList());
        requireLead();
        awaitAsLeader(this::membersAreCommitted, "the last change is not committed");
        invite(wanted);
        long before = driver.status().log().lastIndex();
        driver.step(new Event.Write(driver.roster().announce(wanted)));
        driver.step(change);
        awaitAsLeader(
                () -> driver.status().log().membersIndex() > before
                        && membersAreCommitted()
                        && configuration().equals(wanted),
                "the change is not committed, and may be later");
    }

    private boolean membersAreCommitted() {
        Status status = driver.status();
        return !status.log().members().isJoint() && status.log().membersIndex() <= status.commit();
    }

    /** Replicates the log to all peers that are new or about to become voters. */
    private void invite(Configuration wanted) throws IOException {
        Members voters = driver.status().log().members();
        List<String> known =
                MembershipAtIndex.all(configuration()).map(Peer::id).toList();
        invited = Stream.concat(
                        wanted.voters().stream().filter(peer -> !voters.contains(peer.id())),
                        wanted.learners().stream().filter(peer -> !known.contains(peer.id())))
                .toList();
        confirmed.clear();
        long commit = driver.status().commit();
        boolean haveIt = await(
                () -> !leads() || invited.stream().allMatch(peer -> hasConfirmed(peer.id(), commit)), TIMEOUT_TICKS);
        invited = List.of();
        requireLead();
        if (!haveIt) {
            throw new MemberUnreachableException(new TimeoutException("no answer in ticks=" + TIMEOUT_TICKS));
        }
    }

    private boolean hasConfirmed(String id, long index) {
        return confirmed.getOrDefault(id, 0L) >= index;
    }

    @Override
    public void handOver(String id) throws IOException {
        requireLead();
        List<String> voters = driver.status().log().members().voters();
        if (!voters.contains(id)) {
            throw new NotProposedException("only a voter can lead: id=" + id);
        }
        if (id.equals(self)) {
            return;
        }
        long term = term();
        stepDownFor(id);
        BooleanSupplier heirLeads = () -> id.equals(driver.status().leader());
        for (int waited = 0; waited < TIMEOUT_TICKS && isAlive(); waited += Driver.SETTINGS.heartbeatTicks()) {
            voters.forEach(voter -> surroundings.hurry(voter, term, id));
            if (await(heirLeads, Driver.SETTINGS.heartbeatTicks())) {
                return;
            }
        }
        throw new IOException("the heir was not elected: id=" + id);
    }

    /** The successor needs the whole log to be elected (rule 4), so proposals pause until it has caught up. */
    private void stepDownFor(String heir) throws IOException {
        confirmed.clear();
        handsOver = true;
        try {
            awaitAsLeader(() -> hasConfirmed(heir, driver.status().log().lastIndex()), "the heir does not answer");
        } finally {
            handsOver = false;
        }
        stepDown();
    }

    @Override
    public void stepDown() throws IOException {
        requireLead();
        if (isMajority(Set.of())) {
            throw new NotProposedException("no other member votes");
        }
        driver.skipTimeout(true);
    }

    private void requireLead() throws NotProposedException {
        if (!leads()) {
            throw notLeading();
        }
    }

    private void awaitAsLeader(BooleanSupplier done, String otherwise) throws IOException {
        await(() -> done.getAsBoolean() || driver.status().role() != Role.LEADER, TIMEOUT_TICKS);
        if (!done.getAsBoolean()) {
            throw new IOException(otherwise);
        }
    }

    /** Returns whether it is done. */
    private boolean await(BooleanSupplier done, int maxTicks) {
        long end = ticks + maxTicks;
        surroundings.await(() -> done.getAsBoolean() || ticks >= end || !isAlive());
        return done.getAsBoolean();
    }

    @Override
    public void shortenLog() throws IOException {
        driver.compact();
    }

    @Override
    public boolean isAlive() {
        return !driver.isClosed();
    }

    @Override
    public void close() throws IOException {
        driver.close();
    }
}
