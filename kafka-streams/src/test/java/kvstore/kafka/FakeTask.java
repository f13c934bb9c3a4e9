package kvstore.kafka;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsMetrics;
import org.apache.kafka.streams.processor.BatchingStateRestoreCallback;
import org.apache.kafka.streams.processor.CommitCallback;
import org.apache.kafka.streams.processor.StateRestoreCallback;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.api.RecordMetadata;
import org.apache.kafka.streams.processor.internals.InternalProcessorContext;
import org.jspecify.annotations.Nullable;

/** The context of the task for partition 3. Unlike Kafka's mock, it keeps the callbacks. */
final class FakeTask implements StateStoreContext {
    static final int PARTITION = 3;

    private final Map<String, Object> properties = new HashMap<>();
    private @Nullable RecordMetadata input;
    private @Nullable StateRestoreCallback restore;
    private @Nullable CommitCallback commit;
    private TaskId id = new TaskId(0, PARTITION);

    private record Input(@Nullable String topic, int partition, long offset) implements RecordMetadata {}

    /** Sets the record that is being processed. A punctuation has no topic. */
    void process(@Nullable String topic, long offset) {
        input = new Input(topic, PARTITION, offset);
    }

    void restore(List<KeyValue<byte[], byte[]>> records) {
        ((BatchingStateRestoreCallback) Objects.requireNonNull(restore)).restoreAll(records);
    }

    void notifyCommit() throws IOException {
        Objects.requireNonNull(commit).onCommit();
    }

    void makeGlobal() {
        id = new TaskId(-1, -1);
    }

    /** Returns this context with the internal type of Kafka's own. A null topic means that logging is disabled. */
    StateStoreContext withChangelog(@Nullable String topic) {
        return (StateStoreContext) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {InternalProcessorContext.class},
                (proxy, method, arguments) -> method.getName().equals("changelogFor")
                        ? topic
                        : StateStoreContext.class
                                .getMethod(method.getName(), method.getParameterTypes())
                                .invoke(this, arguments));
    }

    @Override
    public TaskId taskId() {
        return id;
    }

    @Override
    public Optional<RecordMetadata> recordMetadata() {
        return Optional.ofNullable(input);
    }

    @Override
    public File stateDir() {
        return new File("/state/0_3");
    }

    @Override
    public void register(StateStore store, StateRestoreCallback callback) {
        restore = callback;
    }

    @Override
    public Map<String, Object> appConfigs() {
        return properties;
    }

    @Override
    public void register(StateStore store, StateRestoreCallback callback, CommitCallback commit) {
        this.restore = callback;
        this.commit = commit;
    }

    @Override
    public Map<String, Object> appConfigsWithPrefix(String prefix) {
        throw new UnsupportedOperationException();
    }

    @Override
    public String applicationId() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Serde<?> keySerde() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Serde<?> valueSerde() {
        throw new UnsupportedOperationException();
    }

    @Override
    public StreamsMetrics metrics() {
        throw new UnsupportedOperationException();
    }
}
