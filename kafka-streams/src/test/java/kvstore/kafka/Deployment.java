package kvstore.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.kafka.CountingApplication.GLOBAL;
import static kvstore.kafka.CountingApplication.LOGGED;
import static kvstore.kafka.CountingApplication.UNLOGGED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kvstore.waiting.Eventually;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The topics and processes of one {@link CountingApplication}. */
final class Deployment implements AutoCloseable {
    static final int PARTITIONS = 2;

    /** The number of records that {@link #process} sends to each store. */
    static final int BATCH = 100;

    private final String id = "app-" + UUID.randomUUID();
    private final List<Process> processes = new ArrayList<>();
    private final Broker broker;
    private final Path directory;
    private final Admin admin;
    private final KafkaProducer<String, Long> producer;
    private long sentToTasks;
    private int batches;

    Deployment(Broker broker, Path directory) throws Exception {
        this.broker = broker;
        this.directory = directory;
        Map<String, Object> client = Map.of("bootstrap.servers", broker.address(), "enable.metrics.push", false);
        this.admin = Admin.create(client);
        this.producer = new KafkaProducer<>(client, new StringSerializer(), new LongSerializer());
        admin.createTopics(Stream.of(LOGGED, UNLOGGED, GLOBAL)
                        .map(store -> new NewTopic(id + "-" + store, PARTITIONS, (short) 1))
                        .toList())
                .all()
                .get();
    }

    /** Starts an instance and waits until it is running. Instances with the same name share a state directory. */
    Instance start(String name, String version, String... properties) throws Exception {
        Instance instance = launch(name, version, properties);
        instance.await("state", "RUNNING");
        return instance;
    }

    Instance launch(String name, String version, String... properties) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(
                "application.id=" + id,
                "bootstrap.servers=" + broker.address(),
                "state.dir=" + stateDirectory(name),
                "main.consumer.group.instance.id=" + name, // a restart does not wait for the session timeout
                "heartbeat.interval.ms=300",
                "commit.interval.ms=100",
                "fetch.max.wait.ms=100",
                "transaction.timeout.ms=120000",
                "enable.metrics.push=false"));
        arguments.addAll(List.of(properties));
        Path log = directory.resolve(name + "-" + processes.size() + ".log");
        Process process = KafkaJvm.command("kafka-streams", version, CountingApplication.class.getName(), arguments)
                .redirectError(log.toFile())
                .start();
        processes.add(process);
        return new Instance(process, log);
    }

    Path stateDirectory(String name) {
        return directory.resolve(name);
    }

    /** Starts a rebalance without a terminated instance, as its session timeout would. */
    void evict(String name) throws Exception {
        List<MemberToRemove> streamThread = List.of(new MemberToRemove(name + "-1"));
        admin.removeMembersFromConsumerGroup(id, new RemoveMembersFromConsumerGroupOptions(streamThread))
                .all()
                .get();
    }

    /** Adds {@link #BATCH} to the sum of each store, and waits until all input is processed and committed. */
    void process(Instance instance) throws Exception {
        batches++;
        for (int i = 0; i < BATCH; i++) {
            send(LOGGED, "key" + i);
            send(UNLOGGED, "key" + i);
            send(GLOBAL, "key" + i + "-" + batches);
        }
        Eventually.isTrue(() -> instance.execute("state").equals("RUNNING") && committed() == sentToTasks);
        instance.await(GLOBAL, batches * BATCH);
    }

    void send(String store, String key) {
        var _ = producer.send(new ProducerRecord<>(id + "-" + store, key, 1L)); // process() detects a loss
        sentToTasks += store.equals(GLOBAL) ? 0 : 1;
    }

    private long committed() throws Exception {
        return admin
                .listConsumerGroupOffsets(id, new ListConsumerGroupOffsetsOptions().requireStable(true))
                .partitionsToOffsetAndMetadata()
                .get()
                .values()
                .stream()
                .mapToLong(offset -> offset == null ? 0 : offset.offset())
                .sum();
    }

    @Override
    public void close() {
        try (admin;
                producer) {
            processes.forEach(KafkaJvm::kill);
        }
    }

    /** A process of the application. */
    record Instance(Process process, Path log) {
        String execute(String command) throws IOException {
            String response = null;
            if (process.isAlive()) {
                process.outputWriter(UTF_8).append(command).append('\n').flush();
                response = process.inputReader(UTF_8).readLine();
            }
            if (response == null) {
                throw new AssertionError("the application terminated: " + Files.readString(log));
            }
            return response;
        }

        /** Retries while a rebalance makes the store unavailable. */
        long number(String command) throws Exception {
            return Long.parseLong(poll(command, response -> response.matches("\\d+")));
        }

        void await(String command, Object expected) throws Exception {
            poll(command, expected.toString()::equals);
        }

        private String poll(String command, Predicate<String> accepted) throws Exception {
            AtomicReference<String> last = new AtomicReference<>();
            return Eventually.present(
                    () -> {
                        String response = execute(command);
                        last.set(response);
                        return Optional.of(response).filter(accepted);
                    },
                    () -> command + " returned " + last + "; see " + log);
        }

        /** Shuts the application down cleanly. */
        void stop() throws Exception {
            process.getOutputStream().close();
            assertThat(exitStatus()).as("exit status; see %s", log).isZero();
        }

        int exitStatus() throws Exception {
            Eventually.isTrue(() -> !process.isAlive());
            return process.exitValue();
        }

        void kill() {
            KafkaJvm.kill(process);
        }
    }
}
