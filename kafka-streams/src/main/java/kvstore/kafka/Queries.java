package kvstore.kafka;

import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.query.FailureReason;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.Position;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.RangeQuery;
import org.apache.kafka.streams.query.ResultOrder;
import org.apache.kafka.streams.state.KeyValueStore;

/**
 * Executes interactive queries (IQv2). Kafka's outer store layers serialize the keys, and translate timestamped queries
 * into {@link KeyQuery} and {@link RangeQuery}.
 */
final class Queries {
    private Queries() {}

    /** The caller must exclude concurrent writes, so that the result matches the reported position. */
    static <R> QueryResult<R> execute(
            KeyValueStore<Bytes, byte[]> store,
            int partition,
            Query<R> query,
            PositionBound bound,
            QueryConfig config) {
        long start = System.nanoTime();
        Position position = store.getPosition().copy();
        QueryResult<R> result = hasReached(position, bound.position(), partition)
                ? read(store, query)
                : QueryResult.notUpToBound(position, bound, partition);
        if (config.isCollectExecutionInfo()) {
            result.addExecutionInfo(store.getClass().getName() + " took " + (System.nanoTime() - start) + " ns");
        }
        result.setPosition(position);
        return result;
    }

    /** Bounds on other partitions apply to the stores of other tasks. */
    private static boolean hasReached(Position position, Position bound, int partition) {
        return bound.getTopics().stream()
                .allMatch(topic -> offset(position, topic, partition) >= offset(bound, topic, partition));
    }

    private static long offset(Position position, String topic, int partition) {
        return position.getPartitionPositions(topic).getOrDefault(partition, Long.MIN_VALUE);
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the query's class determines R; an absent key has a null result
    private static <R> QueryResult<R> read(KeyValueStore<Bytes, byte[]> store, Query<R> query) {
        try {
            if (query instanceof KeyQuery<?, ?> lookup) {
                return QueryResult.forResult((R) store.get((Bytes) lookup.getKey()));
            }
            if (query instanceof RangeQuery<?, ?> range) {
                Bytes from = (Bytes) range.getLowerBound().orElse(null);
                Bytes to = (Bytes) range.getUpperBound().orElse(null);
                boolean descending = range.resultOrder() == ResultOrder.DESCENDING;
                return QueryResult.forResult((R) (descending ? store.reverseRange(from, to) : store.range(from, to)));
            }
            return QueryResult.forUnknownQueryType(query, store);
        } catch (StreamsException | IllegalArgumentException e) {
            return QueryResult.forFailure(FailureReason.STORE_EXCEPTION, e.toString());
        }
    }
}
