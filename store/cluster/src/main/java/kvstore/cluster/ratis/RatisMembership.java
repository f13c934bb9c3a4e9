package kvstore.cluster.ratis;

import static kvstore.cluster.contacts.TimingOption.RECONFIGURATION_TIMEOUT;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.consensus.Configuration;
import kvstore.consensus.Consensus;
import kvstore.consensus.MemberUnreachableException;
import kvstore.consensus.Peer;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.TransferLeadershipException;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.JavaUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's view of the Ratis configuration, with membership changes and leadership transfer for the leader.
 *
 * <p><b>Threads.</b> Any thread may read; changes must not run concurrently.
 */
final class RatisMembership {
    private static final Logger LOG = LoggerFactory.getLogger(RatisMembership.class);

    private static final int HAND_OVER_ATTEMPTS = 5;
    /** Delay between attempts, in which the blocked writes complete. */
    private static final long HAND_OVER_PAUSE_MILLIS = 100;

    private static final long PAUSE_MILLIS = 20;
    private static final long NEXT_ENTRY_MILLIS = 1_000;

    private final Requests requests;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final ClusterTiming timing;
    private final Runnable something;
    private volatile @Nullable Known known;

    /**
     * @param something proposes a no-op entry asynchronously
     */
    RatisMembership(
            Requests requests,
            RaftServer server,
            RaftServer.Division division,
            ClusterTiming timing,
            Runnable something) {
        this.requests = requests;
        this.server = server;
        this.division = division;
        this.timing = timing;
        this.something = something;
    }

    private record Known(RaftConfiguration ofRatis, Configuration members) {}

    /** As {@link Consensus#configuration}. */
    @SuppressWarnings("ReferenceEquality") // Ratis returns the same object until the configuration changes
    Configuration members() {
        RaftConfiguration current = division.getRaftConf();
        Known last = known;
        if (last == null || last.ofRatis != current) {
            last = new Known(current, members(current));
            known = last;
        }
        return last.members;
    }

    private static Configuration members(RaftConfiguration current) {
        List<Peer> voters =
                current.getCurrentPeers().stream().map(RatisPeers::peer).toList();
        List<Peer> learners = current.getCurrentPeers(RaftPeerRole.LISTENER).stream()
                .map(RatisPeers::peer)
                .toList();
        return new Configuration(
                voters, voters.isEmpty() ? List.of() : learners); // a node that has not joined lists only itself
    }

    /** As {@link Consensus#isChanging}. */
    boolean isChanging() {
        return isChanging(division.getRaftConf(), division.getRaftLog());
    }

    static boolean isChanging(RaftConfiguration latest, RaftLog log) {
        return !latest.getPreviousPeers().isEmpty() || latest.getLogEntryIndex() > log.getLastCommittedIndex();
    }

    /** As {@link Consensus#isMajority}. */
    boolean isMajority(Set<String> others) {
        return isMajority(division.getRaftConf().getCurrentPeers(), others)
                && isMajority(division.getRaftConf().getPreviousPeers(), others);
    }

    private boolean isMajority(Collection<RaftPeer> voters, Set<String> others) {
        long agree = voters.stream()
                .map(RaftPeer::getId)
                .filter(id -> id.equals(server.getId()) || others.contains(id.toString()))
                .count();
        return voters.isEmpty() || agree > voters.size() / 2;
    }

    /** As {@link Consensus#change}. */
    void change(Configuration wanted) throws IOException {
        Configuration current = members();
        do {
            Configuration next = SingleVoterSteps.next(current, wanted);
            compareAndSet(current, next);
            current = next;
        } while (!current.equals(wanted));
    }

    /** Fails if another leader has changed the members in the meantime, because the step might then be too large. */
    private void compareAndSet(Configuration expected, Configuration wanted) throws IOException {
        int priority = priorityFor(expected, wanted);
        SetConfigurationRequest.Arguments arguments = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(RatisPeers.of(expected.voters(), priority))
                .setListenersInCurrentConf(RatisPeers.of(expected.learners(), priority))
                .setServersInNewConf(RatisPeers.of(wanted.voters(), priority))
                .setListenersInNewConf(RatisPeers.of(wanted.learners(), priority))
                .build();
        if (!idsOf(expected).containsAll(idsOf(wanted))) {
            for (LogSender sender : senders()) {
                BootstrappingFollower.endIfMember(sender);
            }
        }
        long started = System.nanoTime();
        while (true) {
            try {
                Requests.check(answer(server.setConfigurationAsync(requests.members(arguments))));
                return;
            } catch (ReconfigurationInProgressException e) { // the previous leader's change must finish first
                if (timing.hasElapsed(RECONFIGURATION_TIMEOUT, started)) {
                    throw e;
                }
                RetryDelay.millis(PAUSE_MILLIS, "the members were changed");
            } catch (ReconfigurationTimeoutException e) {
                throw new MemberUnreachableException(e);
            }
        }
    }

    /**
     * Ratis detects a change by comparing only IDs and priorities, so a new address alone needs a different priority. A
     * change of the number of voters keeps it: an outgoing voter retains the old one, and a leader yields to a higher one.
     */
    private int priorityFor(Configuration expected, Configuration wanted) {
        int current = division.getPeer().getPriority();
        if (expected.voters().size() != wanted.voters().size()) {
            return current;
        }
        return current == 0 ? 1 : 0;
    }

    private static List<String> idsOf(Configuration members) {
        return Stream.concat(members.voters().stream(), members.learners().stream())
                .map(Peer::id)
                .toList();
    }

    private Set<LogSender> senders() {
        return Transport.of(division)
                .orderOf(division.getMemberId().getGroupId())
                .running();
    }

    /** As {@link Consensus#abandonCatchUp}. */
    void abandonCatchUp(String id) throws IOException {
        for (LogSender sender : senders()) {
            if (sender.getFollowerId().toString().equals(id)) {
                BootstrappingFollower.abortJoin(sender);
            }
        }
    }

    /**
     * Waits for the change, and proposes no-op entries meanwhile. If a response was lost, the leader learns only with
     * the next entry that a new member has caught up, so there must be one even if no client writes.
     */
    private RaftClientReply answer(CompletableFuture<RaftClientReply> change) throws IOException {
        while (true) {
            try {
                return change.get(NEXT_ENTRY_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (hasLostQuorum()) {
                    stepDown(); // fails the change
                } else {
                    something.run();
                }
            } catch (ExecutionException e) {
                throw IOUtils.asIOException(JavaUtils.unwrapCompletionException(e.getCause()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while the members were changed");
            }
        }
    }

    /**
     * Ratis checks for a quorum only while it is idle and no new member is catching up. A leader that stayed without one
     * would keep its remaining followers from voting for a successor.
     */
    private boolean hasLostQuorum() {
        RoleInfoProto role = division.getInfo().getRoleInfoProto();
        Set<String> responsive = role.getLeaderInfo().getFollowerInfoList().stream()
                .filter(follower -> follower.getLastRpcElapsedTimeMs()
                        <= timing.failoverTimeout().toMillis())
                .map(follower -> follower.getId().getId().toStringUtf8())
                .collect(Collectors.toSet());
        return role.hasLeaderInfo() && !isMajority(responsive);
    }

    /**
     * Transfers leadership to another voter, and blocks until it is the leader.
     *
     * <p>Ratis notifies the target only once. If the message is lost or the target loses its election, this member
     * remains the leader but blocks writes until the timeout. The timeout is therefore short, with a few attempts.
     */
    void handOver(String id) throws IOException {
        RaftPeerId next = RaftPeerId.valueOf(id);
        for (int attempt = 1; ; attempt++) {
            try {
                transfer(next);
                return;
            } catch (TransferLeadershipException e) {
                if (next.equals(division.getInfo().getLeaderId())) {
                    return;
                }
                if (attempt == HAND_OVER_ATTEMPTS || !division.getInfo().isLeader()) {
                    throw e;
                }
                LOG.info("{} is not the leader yet; retrying the leadership transfer: {}", id, e.getMessage());
            }
            RetryDelay.millis(HAND_OVER_PAUSE_MILLIS, "the leadership transfer was retried");
        }
    }

    /** Gives up leadership until the next election. */
    void stepDown() throws IOException {
        transfer(null);
    }

    /** Makes one attempt. Writes block until it succeeds or times out. */
    private void transfer(@Nullable RaftPeerId to) throws IOException {
        Requests.check(server.transferLeadership(
                requests.leader(to, timing.responseTimeout().toMillis())));
    }
}
