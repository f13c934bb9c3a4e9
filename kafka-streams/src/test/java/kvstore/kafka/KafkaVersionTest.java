package kvstore.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaVersionTest {
    @ParameterizedTest
    @CsvSource({
        "3.9.0, true",
        "4.2.11, true",
        "7.9.2-ccs, true",
        "4.3.0, false",
        "4.4.1-SNAPSHOT, false",
        "8.3.0-ce, false"
    })
    void versionDeterminesWhereOffsetsAreKept(String version, boolean checkpointFile) {
        assertThat(KafkaVersion.parse(version).usesCheckpointFile()).isEqualTo(checkpointFile);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.0", "3.8.1", "4.5.0", "4.10.0", "5.0.0", "7.8.0-ccs", "8.0.0", "unknown"})
    void unsupportedVersionIsRejectedByName(String version) {
        assertThatIllegalStateException()
                .isThrownBy(() -> KafkaVersion.parse(version))
                .withMessageContainingAll("Kafka Streams 3.9 to 4.4", "version=" + version);
    }
}
