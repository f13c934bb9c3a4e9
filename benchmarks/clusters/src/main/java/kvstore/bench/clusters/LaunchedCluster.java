package kvstore.bench.clusters;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kvstore.admin.cluster.LocalCluster;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.base.FileTree;
import kvstore.bench.process.AtExit;
import kvstore.bench.process.Program;
import kvstore.net.Address;

/** A local cluster that is controlled through {@code ./kv}, exactly as the README describes. */
final class LaunchedCluster implements Closeable {
    static final int NODES = 3;
    private static final int FIRST_PORT = 18_901;
    private static final int FIRST_ETCD_PORT = FIRST_PORT + 50;

    private final Path directory;

    /** The nodes are detached, so Ctrl-C would not reach them. */
    private final Closeable nodes = AtExit.closing(this::kill);

    LaunchedCluster(Path directory) {
        this.directory = directory;
    }

    /** Runs {@code kv cluster start}. */
    void start(String... options) throws IOException, InterruptedException {
        command("start", joined(List.of("--port=" + FIRST_PORT), options));
    }

    /** Starts three nodes that serve the etcd API, and returns their addresses for it, starting with the leader's. */
    List<Address> startWithEtcd(String... options) throws IOException, InterruptedException {
        start(joined(List.of("--etcd-port=" + FIRST_ETCD_PORT), options));
        return OurCluster.etcdEndpoints(local());
    }

    /** Runs a subcommand of {@code kv cluster}. */
    void command(String name, String... arguments) throws IOException, InterruptedException {
        Program.kv(joined(List.of("cluster", name, "--data", directory.toString()), arguments))
                .output();
    }

    private static String[] joined(List<String> first, String... rest) {
        return Stream.concat(first.stream(), Stream.of(rest)).toArray(String[]::new);
    }

    /** Returns the address for this project's own clients. */
    String address() {
        return "127.0.0.1:" + FIRST_PORT;
    }

    List<ProcessHandle> processes() throws IOException {
        return OurCluster.processes(local());
    }

    long diskBytes() throws IOException {
        return FileTree.bytes(directory);
    }

    private LocalCluster local() {
        return new LocalCluster(directory, NodeProcesses.ofThisProgram());
    }

    private void kill() throws IOException {
        OurCluster.kill(processes());
    }

    @Override
    public void close() throws IOException {
        nodes.close();
    }
}
