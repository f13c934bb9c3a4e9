package kvstore.kafka;

import static kvstore.kafka.CountingApplication.EXPLICIT_SUPPLIERS;
import static kvstore.kafka.CountingApplication.LOGGED;
import static kvstore.kafka.CountingApplication.UNLOGGED;
import static kvstore.kafka.Deployment.BATCH;
import static kvstore.kafka.Deployment.PARTITIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kvstore.kafka.Deployment.Instance;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs an application on each supported version of Kafka Streams, against a real broker and without RocksDB. */
@LongTest
@SuppressWarnings("NullAway.Init")
class BrokerIT {
    private static final String OLDEST = "3.9.0";
    private static final String NEWEST = "4.4.0";
    private static final String EXACTLY_ONCE = "processing.guarantee=exactly_once_v2";
    private static final String AT_LEAST_ONCE = "processing.guarantee=at_least_once";

    @AutoClose
    private static Broker broker;

    @AutoClose
    private Deployment deployment;

    @BeforeAll
    static void startBroker(@TempDir(cleanup = ON_SUCCESS) Path directory) throws Exception {
        broker = Broker.start(NEWEST, directory);
    }

    @BeforeEach
    void createTopics(@TempDir(cleanup = ON_SUCCESS) Path directory) throws Exception {
        deployment = new Deployment(broker, directory);
    }

    static Stream<Arguments> versionsAndGuarantees() {
        return Stream.of(OLDEST, NEWEST)
                .flatMap(version ->
                        Stream.of(Arguments.of(version, EXACTLY_ONCE), Arguments.of(version, AT_LEAST_ONCE)));
    }

    @ParameterizedTest
    @MethodSource("versionsAndGuarantees")
    void stateSurvivesACleanRestartAndThenAKill(String version, String guarantee) throws Exception {
        Instance first = deployment.start("a", version, guarantee, EXPLICIT_SUPPLIERS);
        deployment.process(first);
        first.stop();

        Instance restarted = deployment.start("a", version, guarantee, EXPLICIT_SUPPLIERS);
        assertThat(restarted.number(LOGGED)).isEqualTo(BATCH);
        assertThat(restarted.number("restored")).isZero();
        deployment.process(restarted);

        restarted.execute("stall");
        deployment.send(LOGGED, "uncommitted");
        restarted.await("stall", true);
        restarted.kill();

        Instance recovered = deployment.start("a", version, guarantee);
        deployment.process(recovered);
        int timesCounted = guarantee.equals(EXACTLY_ONCE) ? 1 : 2;
        assertThat(recovered.number(LOGGED)).isEqualTo(3 * BATCH + timesCounted);
        assertThat(recovered.number(UNLOGGED)).isEqualTo(3 * BATCH);
    }

    @ParameterizedTest
    @ValueSource(strings = {OLDEST, NEWEST})
    void countsStayExactThroughRebalancesAndFailoverToAStandby(String version) throws Exception {
        String[] properties = {EXACTLY_ONCE, "num.standby.replicas=1"};
        Instance a = deployment.start("a", version, properties);
        deployment.process(a);
        Instance b = deployment.start("b", version, properties);
        b.await("active", 1);
        deployment.process(b);
        b.await(LOGGED, 2 * BATCH);
        long restored = b.number("restored");

        a.kill();
        deployment.evict("a");
        b.await("active", PARTITIONS);
        deployment.process(b);
        assertThat(b.number(LOGGED)).isEqualTo(3 * BATCH);
        assertThat(b.number("restored")).isEqualTo(restored);

        Instance returned = deployment.start("a", version, properties);
        returned.await("active", 1);
        b.stop();
        deployment.evict("b");
        returned.await("active", PARTITIONS);
        deployment.process(returned);
        assertThat(returned.number(LOGGED)).isEqualTo(4 * BATCH);
    }

    @Test
    void everyMinorVersionContinuesWithTheFilesOfThePreviousOne() throws Exception {
        long sum = 0;
        for (String version : List.of(OLDEST, "4.0.0", "4.1.0", "4.2.0", "4.3.0", NEWEST)) {
            Instance instance = deployment.start("a", version, EXACTLY_ONCE);
            deployment.process(instance);
            sum += BATCH;

            assertThat(instance.number(LOGGED)).as(version).isEqualTo(sum);
            assertThat(instance.number(UNLOGGED)).as(version).isEqualTo(sum);
            assertThat(instance.number("restored")).as(version).isZero();
            instance.await("queries", List.of(sum, sum, sum));
            assertThat(instance.execute("headers"))
                    .endsWith(KafkaVersion.parse(version).supportsHeaders() ? "supported" : "version=" + version);
            instance.stop();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void downgradeRestoresTheStateUnlessKafkaPreparedForIt(boolean prepared) throws Exception {
        Instance newer = deployment.start("a", NEWEST, EXACTLY_ONCE, prepared ? "upgrade.from=3.9" : "");
        deployment.process(newer);
        newer.stop();

        Instance older = deployment.start("a", OLDEST, EXACTLY_ONCE);
        deployment.process(older);

        assertThat(older.number(LOGGED)).isEqualTo(2 * BATCH);
        assertThat(older.number(UNLOGGED)).isEqualTo(2 * BATCH);
        assertThat(older.number("restored")).isEqualTo(prepared ? 0 : BATCH);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unsupportedVersionIsRejectedBeforeAnyFileIsCreated(boolean explicitSuppliers) throws Exception {
        Instance instance = deployment.launch("a", "3.8.1", explicitSuppliers ? EXPLICIT_SUPPLIERS : "");

        assertThat(instance.exitStatus()).isNotZero();
        assertThat(instance.log()).content().contains("Kafka Streams 3.9 to 4.4", "version=3.8.1");
        assertThat(deployment.stateDirectory("a")).doesNotExist();
    }
}
