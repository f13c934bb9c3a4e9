package kvstore.cluster.simulated;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the network does with one call. The delays add to the usual message delay.
 *
 * @param arrivalsMillis the delay of each copy of the request: none if it is lost, several if it is duplicated. Only
 *     the first copy is answered
 * @param responseMillis the delay of the response
 * @param fails whether the caller gets a failure instead of the response, possibly before the request arrives
 * @param node the replica that receives the request; {@code null} for the leader
 */
record Delivery(
        List<Integer> arrivalsMillis,
        int responseMillis,
        boolean fails,
        @Nullable String node) {
    static final Delivery PROMPT = slowRequest(0);
    static final Delivery LOST_REQUEST = new Delivery(List.of(), 0, true, null);

    /** The kinds of calls. */
    enum Call {
        GET,
        WRITE,
        OPEN,
        CHECKPOINT,
        PREPARE,
        RESOLVE,
        INQUIRE,
        HOLD,
        VALIDATE,
        RELEASE
    }

    /** Chooses the delivery of each call. */
    @FunctionalInterface
    interface Plan {
        Plan RELIABLE = (call, shard) -> PROMPT;

        /** Returns how a call to a shard is delivered. */
        Delivery of(Call call, int shard);
    }

    static Delivery slowRequest(int millis) {
        return new Delivery(List.of(millis), 0, false, null);
    }

    static Delivery slowResponse(int millis) {
        return new Delivery(List.of(0), millis, false, null);
    }

    static Delivery lostResponse(int timeoutMillis) {
        return new Delivery(List.of(0), timeoutMillis, true, null);
    }

    static Delivery duplicatedAfter(int millis) {
        return new Delivery(List.of(0, millis), 0, false, null);
    }

    Delivery to(String replica) {
        return new Delivery(arrivalsMillis, responseMillis, fails, replica);
    }
}
