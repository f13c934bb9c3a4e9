package kvstore.admin.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import kvstore.CorruptionException;
import kvstore.cli.process.ProcessState;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.RealDisk;
import kvstore.net.Login;

/**
 * One node of a local cluster.
 *
 * @param directory contains all files of the node
 */
public record LocalNode(Path directory, Member self) {
    static LocalNode in(Path directory) throws IOException {
        return new LocalNode(directory, ClusterNode.selfOf(directory, RealDisk.instance()));
    }

    /** Returns whether the node's identity file is corrupt, which prevents a restart. */
    boolean isDamaged() throws IOException {
        try {
            return ClusterNode.selfOf(directory, RealDisk.instance()).getId().isEmpty();
        } catch (CorruptionException e) {
            return true;
        }
    }

    public String name() {
        return NodeName.of(self.getId());
    }

    public String address() {
        return self.getAddress();
    }

    /** Returns the credentials for this node: the certificates next to its directory, if there are any. */
    Login login() throws IOException {
        return new LocalCertificates(
                        Objects.requireNonNull(directory.toAbsolutePath().getParent()))
                .login();
    }

    NodeClient client() throws IOException {
        return new NodeClient(address(), login());
    }

    /** Returns the node's process id if it is running. */
    public OptionalLong pid() throws IOException {
        return ClusterNode.processOf(directory, RealDisk.instance());
    }

    boolean runs() throws IOException {
        return process().isPresent();
    }

    /** Whether its process was stopped by a signal, as {@code kv cluster pause} does. */
    public boolean isPaused() throws IOException {
        OptionalLong pid = pid();
        return pid.isPresent() && ProcessState.isPaused(pid.getAsLong());
    }

    /** Returns whether the node is running and not paused. */
    boolean isAwake() throws IOException {
        return runs() && !isPaused();
    }

    Optional<ProcessHandle> process() throws IOException {
        OptionalLong pid = pid();
        return pid.isPresent() ? ProcessHandle.of(pid.getAsLong()).filter(ProcessHandle::isAlive) : Optional.empty();
    }

    /** Returns the node's status; empty if it does not respond, or if another node responds at its address. */
    public Optional<NodeStatus> status() {
        return status(StatusTimeouts.FIRST_QUESTION);
    }

    /**
     * Returns this node's status; empty if it is paused or unreachable, or if another process responds. The process id
     * is compared too, because a node started from a copied directory has the same id and address.
     */
    Optional<NodeStatus> status(Duration timeout) {
        try (NodeClient node = client()) {
            if (isPaused()) {
                return Optional.empty();
            }
            NodeStatus status = node.status(timeout);
            boolean isThis = status.getNode().equals(self.getId()) && pid().equals(OptionalLong.of(status.getPid()));
            return isThis ? Optional.of(status) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Waits until a node that was started with an etcd port has opened it, and returns its URL. */
    public String awaitEtcdUrl() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (runs() && System.nanoTime() - deadline < 0) {
            String url = status().map(NodeStatus::getEtcdUrl).orElse("");
            if (!url.isEmpty()) {
                return url;
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
        throw new IOException(name() + " has not opened its etcd port; see " + log());
    }

    /** Returns the file that receives the node's output. */
    public Path log() {
        return directory.resolve("log.txt");
    }
}
