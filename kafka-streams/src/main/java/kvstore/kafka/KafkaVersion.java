package kvstore.kafka;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.streams.processor.StateStore;

/**
 * A supported version of Kafka Streams. Other versions are rejected even if they link, because {@link Recovery} depends
 * on the order in which Kafka opens stores and reads their offsets.
 */
record KafkaVersion(String name, int major, int minor) {
    private static final String RESOURCE = "/kafka/kafka-streams-version.properties";
    private static final Pattern NUMBERS = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\..*");

    /** Confluent's builds are numbered differently: 7.9.0-ccs is Kafka 3.9. */
    private static final int CONFLUENT_MAJOR_OFFSET = 4;

    /**
     * Returns the version on the class path.
     *
     * @throws IllegalStateException if that version is unknown or not supported
     */
    static KafkaVersion requireSupported() {
        try (InputStream resource = StateStore.class.getResourceAsStream(RESOURCE)) {
            if (resource == null) {
                throw new IllegalStateException("cannot determine the version of Kafka Streams; include its version"
                        + " file in the application's jar: resource=" + RESOURCE);
            }
            Properties properties = new Properties();
            properties.load(resource);
            return parse(properties.getProperty("version", "unknown").strip());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + RESOURCE, e);
        }
    }

    /** @throws IllegalStateException if the version is not supported */
    static KafkaVersion parse(String name) {
        Matcher numbers = NUMBERS.matcher(name);
        if (numbers.matches()) {
            int offset = name.endsWith("-ccs") || name.endsWith("-ce") ? CONFLUENT_MAJOR_OFFSET : 0;
            KafkaVersion version = new KafkaVersion(
                    name, Integer.parseInt(numbers.group(1)) - offset, Integer.parseInt(numbers.group(2)));
            if (version.isAtLeast(3, 9) && !version.isAtLeast(4, 5)) {
                return version;
            }
        }
        throw new IllegalStateException("leveled state stores require Kafka Streams 3.9 to 4.4; change the version of"
                + " the kafka-streams dependency: version=" + name);
    }

    /** Returns whether Kafka keeps changelog offsets in a file of its own, instead of passing them to the store. */
    boolean usesCheckpointFile() {
        return !isAtLeast(4, 3);
    }

    /** Returns whether Kafka has the value format with headers, and the types that select it. */
    boolean supportsHeaders() {
        return isAtLeast(4, 3);
    }

    private boolean isAtLeast(int otherMajor, int otherMinor) {
        return major != otherMajor ? major > otherMajor : minor >= otherMinor;
    }
}
