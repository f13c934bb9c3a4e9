package kvstore.course.gym.service;

import com.google.gson.JsonObject;
import java.util.Map;
import java.util.function.LongSupplier;
import kvstore.course.gym.SeededRandom;
import kvstore.course.gym.Workload;

/** A built-in service that nodes can send requests to. */
public interface Service {
    /** Protocol error code: the request type is not supported. */
    int NOT_SUPPORTED = 10;

    /** Protocol error code: the request lacks a required field. */
    int MALFORMED = 12;

    /** Returns the response body for a node's request. */
    JsonObject answer(String node, JsonObject request);

    /**
     * Creates all services in their initial state, keyed by name.
     *
     * @param micros supplies the time since the start of the run
     */
    static Map<String, Service> all(SeededRandom random, LongSupplier micros) {
        return Map.of(
                "lin-kv", new KeyValueService(new LinearizableStorage()),
                "seq-kv", new KeyValueService(new SequentialStorage(random)),
                "lww-kv", new KeyValueService(new LastWriteWins(random, micros)),
                "lin-tso", new TimestampOracle());
    }

    /** Creates the body of an error response. */
    static JsonObject error(int code, String text) {
        JsonObject error = Workload.body("error");
        error.addProperty("code", code);
        error.addProperty("text", text);
        return error;
    }
}
