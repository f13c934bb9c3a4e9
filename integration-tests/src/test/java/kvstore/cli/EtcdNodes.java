package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.ports.FreePorts;

/** A local cluster with the etcd API, started and stopped with {@code kv} as in the manual. */
final class EtcdNodes implements AutoCloseable {
    /** The ports for clients are at the start of the range, and those for Raft at its end. */
    private static final int PORTS = 210;

    private static final int ETCD_PORT_OFFSET = 10;

    private final KvProcess process;
    private final int firstPort = FreePorts.firstOf(PORTS);
    private String data = "cluster";

    private EtcdNodes(KvProcess process) throws IOException {
        this.process = process;
    }

    /** @param options more options of {@code kv cluster start} */
    EtcdNodes(Path directory, String... options) throws Exception {
        this(new KvProcess(directory));
        try {
            start(data, options);
        } catch (Exception | Error e) {
            close();
            throw e;
        }
    }

    /** Only reserves the ports. */
    static EtcdNodes unstarted(KvProcess process) throws IOException {
        return new EtcdNodes(process);
    }

    /** Starts the cluster in a directory, at the same ports as any earlier one. */
    void start(String directory, String... options) throws IOException, InterruptedException {
        data = directory;
        kv(Stream.concat(
                        Stream.of(
                                "cluster",
                                "start",
                                "--data",
                                data,
                                "--port",
                                "" + firstPort,
                                "--etcd-port",
                                "" + (firstPort + ETCD_PORT_OFFSET)),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    /** Runs a command that must succeed, and returns its output. */
    String kv(String... arguments) throws IOException, InterruptedException {
        KvProcess.Ended ended = process.kv(arguments);
        assertThat(ended.status())
                .as("kv %s: %s", String.join(" ", arguments), ended.err())
                .isZero();
        return ended.out();
    }

    /** Returns the first node's address for {@code kv}. */
    String address() {
        return "127.0.0.1:" + firstPort;
    }

    /** @param scheme such as {@code http://}; may be empty */
    List<String> endpoints(String scheme) {
        return IntStream.range(0, 3)
                .mapToObj(i -> scheme + "127.0.0.1:" + (firstPort + ETCD_PORT_OFFSET + i))
                .toList();
    }

    @Override
    public void close() throws IOException {
        try {
            process.kv("cluster", "stop", "--data", data);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
