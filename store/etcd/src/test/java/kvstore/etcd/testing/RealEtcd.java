package kvstore.etcd.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.ports.FreePorts;
import kvstore.programs.Programs;
import kvstore.waiting.Eventually;

/** A single etcd process on loopback. */
public final class RealEtcd implements Closeable {
    private final Process process;
    private final String url;

    private RealEtcd(Process process, String url) {
        this.process = process;
        this.url = url;
    }

    /**
     * Starts etcd. Skips the calling test, with a message, if it is not installed.
     *
     * @param options more options; with any, clients must use TLS
     */
    public static RealEtcd start(Path directory, String... options) throws Exception {
        String url = (options.length == 0 ? "http" : "https") + "://127.0.0.1:" + FreePorts.one();
        String peers = "http://127.0.0.1:" + FreePorts.one();
        List<String> command = new ArrayList<>(List.of(
                Programs.etcd("etcd"),
                "--data-dir=" + directory.resolve("etcd"),
                "--listen-client-urls=" + url,
                "--advertise-client-urls=" + url,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=default=" + peers,
                "--unsafe-no-fsync"));
        command.addAll(List.of(options));
        Path log = directory.resolve("etcd.log");
        RealEtcd etcd = new RealEtcd(
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start(),
                url);
        try {
            Eventually.isTrue(
                    () -> !etcd.process.isAlive() || Files.readString(log).contains("ready to serve client requests"));
            assertThat(etcd.process.isAlive()).as(Files.readString(log)).isTrue();
            return etcd;
        } catch (Exception | Error e) {
            etcd.close();
            throw e;
        }
    }

    public String url() {
        return url;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
