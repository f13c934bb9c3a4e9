package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.contacts.TimingOption;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.node.TestCluster;
import kvstore.net.Address;
import kvstore.net.link.Sockets;
import kvstore.repeat.LongTest;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/** Elections in which a peer responds late or never. */
@LongTest
@Timeout(600)
class SlowElectionIT {
    private static final String BEFORE_VOTE = "RaftServerImpl.requestVote";

    /** Several times the first election timeout of n1. */
    private static final long VOTE_LATENCY_MILLIS = 300;

    @TempDir
    private Path directory;

    @Test
    void firstElectionWaitsForASlowVote() throws Exception {
        CodeInjectionForTesting.put(BEFORE_VOTE, (local, remote, more) -> {
            if (local.toString().equals("n1")) {
                throw new IllegalStateException("only n1 can be elected");
            }
            return new CompletableFuture<Boolean>()
                    .completeOnTimeout(true, VOTE_LATENCY_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        });
        try (TestGroup group = new TestGroup(directory, 2)) {
            group.start("n2");
            group.start("n1");

            assertThat(group.nameOf(group.leader())).isEqualTo("n1");
        } finally {
            CodeInjectionForTesting.remove(BEFORE_VOTE);
        }
    }

    /** All timeouts that would end the member's own election exceed the test's. */
    @Test
    void candidateVotesWhileItsOwnRequestIsPending() throws Exception {
        ClusterTiming timing = TestCluster.STABLE.with(TimingOption.SOCKET_TIMEOUT, Duration.ofDays(1));
        try (TestGroup group = new TestGroup(directory, 2, timing);
                ServerSocket peer =
                        Sockets.listen(Address.parse(group.members().get(0).getLogAddress()))) {
            GroupMember learner = group.start(group.members().get(1), List.of()); // starts no election on its own
            RatisInternals.setElectionTimeout(learner, TimeDuration.ONE_DAY);
            ScriptedPeer rival = new ScriptedPeer(group, "n1", "n2");
            rival.append(List.of(ScriptedPeer.stable(0, group.members(), List.of())));
            rival.startElection(TermIndex.valueOf(ScriptedPeer.TERM, 0));

            try (Socket request = acceptRequest(peer)) {
                request.getOutputStream().write(0); // the start of a response

                assertThat(rival.getsVote(0)).isTrue();
            }
        }
    }

    /** Accepts a request and echoes its greeting. Skips the probes of {@link EarlyElection}, which send no request. */
    private static Socket acceptRequest(ServerSocket peer) throws Exception {
        byte[] greeting =
                (byte[]) ReflectionSupport.tryToReadFieldValue(Connection.class.getDeclaredField("GREETING"), null)
                        .get();
        Socket socket = peer.accept();
        while (socket.getInputStream().readNBytes(greeting.length + 1).length <= greeting.length) {
            socket.close();
            socket = peer.accept();
        }
        socket.getOutputStream().write(greeting);
        return socket;
    }
}
