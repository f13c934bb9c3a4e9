package kvstore.course.gym.workload;

import com.google.gson.JsonObject;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kvstore.course.gym.Call;
import kvstore.course.gym.Failure;
import kvstore.course.gym.JsonValues;
import kvstore.course.gym.SeededRandom;
import kvstore.course.gym.Workload;

/**
 * The {@code g-counter} and {@code pn-counter} workloads. Every node must converge on the sum of all acknowledged
 * deltas. A delta of unknown outcome may or may not be included.
 */
final class CounterWorkload implements Workload {
    static final int LARGEST = 5;

    private static final String ADD = "add";
    private static final String READ = "read";
    private static final int READS_SHOWN = 5;

    private final int smallest;
    private final SeededRandom random;

    private long acknowledged;

    /** The smallest valid sum. Bit n of {@code possible} is set if {@code least + n} is valid. */
    private long least;

    private BigInteger possible = BigInteger.ONE;

    CounterWorkload(int smallest, SeededRandom random) {
        this.smallest = smallest;
        this.random = random;
    }

    @Override
    public JsonObject request(int client) {
        if (random.next("kind of request", 2) == 0) {
            return Workload.body(READ);
        }
        JsonObject request = Workload.body(ADD);
        request.addProperty("delta", smallest + random.next("delta", LARGEST - smallest + 1));
        return request;
    }

    @Override
    public Optional<String> field(String requestType) {
        return requestType.equals(READ) ? Optional.of("value") : Optional.empty();
    }

    @Override
    public Optional<Failure> ended(Call call) {
        if (call.type().equals(ADD)) {
            int delta = call.asked("delta").getAsInt();
            switch (call.outcome()) {
                case DONE -> {
                    acknowledged += delta;
                    least += delta;
                }
                case UNKNOWN -> {
                    possible = possible.or(possible.shiftLeft(Math.abs(delta)));
                    least += Math.min(delta, 0);
                }
                case NOT_DONE -> {} // definitely not applied
            }
        }
        return Optional.empty();
    }

    @Override
    public boolean converges() {
        return true;
    }

    @Override
    public Optional<Failure> verdict(List<Call> lastReads) {
        return lastReads.stream()
                .filter(read -> !isPossible(read))
                .findFirst()
                .map(read -> new Failure(
                        read.node() + " has counted " + read.answered("value")
                                + ", but the numbers that were acknowledged make " + acknowledged + unknown(),
                        lastReads.stream()
                                .limit(READS_SHOWN)
                                .flatMap(Failure::messages)
                                .toList(),
                        null));
    }

    private boolean isPossible(Call read) {
        OptionalLong value = JsonValues.whole(read.answered("value"));
        long above = value.orElse(0) - least;
        return value.isPresent() && above >= 0 && above < possible.bitLength() && possible.testBit((int) above);
    }

    private String unknown() {
        return possible.equals(BigInteger.ONE)
                ? ""
                : ", or from " + least + " to " + (least + possible.bitLength() - 1) + " with those of unknown outcome";
    }
}
