package kvstore.kafka;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.ports.FreePorts;
import kvstore.waiting.Eventually;
import org.apache.kafka.common.Uuid;

/** A Kafka broker that is its own KRaft controller, in a separate process on loopback. */
record Broker(Process process, String address) implements AutoCloseable {
    private static final String ARTIFACT = "kafka_2.13";
    private static final String HOST = "127.0.0.1";

    static Broker start(String version, Path directory) throws Exception {
        int port = FreePorts.one();
        String address = HOST + ":" + port;
        String controller = HOST + ":" + FreePorts.one();
        Path log = directory.resolve("broker.log");
        Path config = Files.write(
                directory.resolve("broker.properties"),
                List.of(
                        "process.roles=broker,controller",
                        "node.id=1",
                        "controller.quorum.voters=1@" + controller,
                        "controller.listener.names=CONTROLLER",
                        "listeners=PLAINTEXT://" + address + ",CONTROLLER://" + controller,
                        "log.dirs=" + directory.resolve("topics").toString().replace('\\', '/'),
                        "log.cleaner.dedupe.buffer.size=2097152",
                        "auto.create.topics.enable=false",
                        "offsets.topic.replication.factor=1",
                        "offsets.topic.num.partitions=1",
                        "transaction.state.log.replication.factor=1",
                        "transaction.state.log.min.isr=1",
                        "transaction.state.log.num.partitions=1",
                        "group.initial.rebalance.delay.ms=0",
                        "broker.session.timeout.ms=120000"));
        List<String> format = List.of("format", "--cluster-id=" + Uuid.randomUuid(), "--config=" + config);
        KafkaJvm.run(KafkaJvm.command(ARTIFACT, version, "kafka.tools.StorageTool", format), log);
        Process process = KafkaJvm.command(ARTIFACT, version, "kafka.Kafka", List.of(config.toString()))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Eventually.isTrue(() -> !process.isAlive() || isListening(port));
        if (!process.isAlive()) {
            throw new AssertionError("the broker terminated: " + Files.readString(log));
        }
        return new Broker(process, address);
    }

    private static boolean isListening(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (ConnectException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        KafkaJvm.kill(process);
    }
}
