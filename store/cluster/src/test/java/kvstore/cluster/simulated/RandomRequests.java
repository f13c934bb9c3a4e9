package kvstore.cluster.simulated;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kvstore.history.KeyState;
import kvstore.history.Request;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;

/** Generates random requests: gets, puts, deletes, conditional writes, TTLs and two-key batches. */
final class RandomRequests {
    private static final int KEYS = 2;
    private static final int LONGEST_MILLIS = 60;

    private final String name;
    private final String keys;
    private final Simulation simulation;
    private int values;

    RandomRequests(String name, String keys, Simulation simulation) {
        this.name = name;
        this.keys = keys;
        this.simulation = simulation;
    }

    String key() {
        return keys + (char) ('a' + simulation.draw(KEYS));
    }

    /** @param last what the client saw of the key */
    Request next(String key, KeyState last) {
        KeyState unchanged = new KeyState(key, last.version(), null);
        return switch (simulation.draw(16)) {
            case 0, 1 -> Request.put(key, value());
            case 2 -> Request.put(key, value()).expiringAfter(time());
            case 3, 4 -> Request.put(key, value()).onlyIf(unchanged);
            case 5 -> Request.put(key, value()).expiringAfter(time()).onlyIf(KeyState.absent(key));
            case 6 -> Request.put(key, value()).onlyIf(KeyState.present(key));
            case 7 -> Request.delete(key);
            case 8 -> Request.delete(key).onlyIf(last);
            case 9 -> Request.touch(key, time()).onlyIf(unchanged);
            case 10 -> both(key, key()).onlyIf(unchanged);
            default -> Request.READ;
        };
    }

    private Request both(String key, String other) {
        String value = value();
        Map<String, String> changes = new HashMap<>(Map.of(key, value));
        changes.put(other, value);
        return new Request(null, changes, null, Request.FOR_EVER);
    }

    /** Returns a unique value, so that every read identifies its writer. */
    private String value() {
        return name + "." + ++values;
    }

    private long time() {
        return TimeUnit.MILLISECONDS.toNanos(1 + simulation.draw(LONGEST_MILLIS));
    }

    /** Returns the wire form of the request, without a sequence number. */
    static Write.Builder write(Request request) {
        Write.Builder write = Write.newBuilder();
        KeyState condition = request.condition();
        if (condition != null) {
            write.addConditions(condition(condition));
        }
        long millis = request.timeToLiveNanos() == Request.FOR_EVER
                ? 0
                : TimeUnit.NANOSECONDS.toMillis(request.timeToLiveNanos());
        request.changes().forEach((key, value) -> {
            Change.Builder change = write.addChangesBuilder().setKey(ByteString.copyFromUtf8(key));
            if (value == null) {
                change.setKind(Change.Kind.DELETE);
            } else {
                change.setValue(ByteString.copyFromUtf8(value)).setTtlMillis(millis);
            }
        });
        String touched = request.touched();
        if (touched != null) {
            write.addChangesBuilder()
                    .setKind(Change.Kind.TOUCH)
                    .setKey(ByteString.copyFromUtf8(touched))
                    .setTtlMillis(millis);
        }
        return write;
    }

    private static Condition.Builder condition(KeyState sight) {
        Condition.Builder condition = Condition.newBuilder().setKey(ByteString.copyFromUtf8(sight.key()));
        String value = sight.value();
        if (value != null) {
            return condition.setValue(ByteString.copyFromUtf8(value));
        }
        return sight.version() == KeyState.ANY ? condition.setAbsent(false) : condition.setVersion(sight.version());
    }
}
