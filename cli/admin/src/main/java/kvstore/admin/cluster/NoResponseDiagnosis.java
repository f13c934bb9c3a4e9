package kvstore.admin.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kvstore.cli.terminal.Failures;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.peers.PeersUnreachableException;
import kvstore.net.Login;
import kvstore.net.RefusedException;
import kvstore.net.StoreConnection;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;

/** Diagnoses why no cluster node responded, and builds the exception to report. */
final class NoResponseDiagnosis {
    private static final long ANSWER_SECONDS = 5;

    private static final Duration REFUSES_WITHIN = Duration.ofSeconds(2);

    private NoResponseDiagnosis() {}

    /** @param addresses at least one; only the first is diagnosed in detail, because it is usually the only one */
    static IOException at(List<String> addresses, Login login) {
        Optional<RefusedException> refusal = addresses.stream()
                .flatMap(address -> refusalAt(address, login).stream())
                .findFirst();
        if (refusal.isPresent()) {
            return refusal.get();
        }
        IOException first = problemAt(addresses.get(0), login);
        return addresses.size() == 1
                ? first
                : new PeersUnreachableException("none of the " + addresses.size()
                        + " addresses belongs to a reachable node: " + first.getMessage());
    }

    /** Returns the certificate or login failure at an address, if any. Such rejections are fast. */
    private static Optional<RefusedException> refusalAt(String address, Login login) {
        try (NodeClient node = new NodeClient(address, login)) {
            var _ = node.status(REFUSES_WITHIN);
            return Optional.empty();
        } catch (IOException e) {
            return e instanceof RefusedException refused ? Optional.of(refused) : Optional.empty();
        }
    }

    private static IOException problemAt(String address, Login login) {
        IOException silent = new PeersUnreachableException(
                "the node at " + address + " is unreachable; name another node of its cluster with --connect");
        try (StoreConnection connection = StoreConnection.open(address, login)) {
            HelloReply reply = connection
                    .hello(HelloRequest.newBuilder().setForwarded(true).build())
                    .get(ANSWER_SECONDS, TimeUnit.SECONDS);
            return reply.hasFailure() || reply.getEngine().equals("cluster")
                    ? silent
                    : new IOException("the server at " + address
                            + " is a standalone server, not a cluster node; 'kv cluster start' creates a cluster");
        } catch (ExecutionException e) {
            return new PeersUnreachableException(Failures.message(e.getCause() == null ? e : e.getCause()));
        } catch (TimeoutException e) {
            return silent;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return silent;
        }
    }
}
