package kvstore.course.gym.workload;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.course.gym.Call;
import kvstore.course.gym.Failure;
import kvstore.course.gym.JsonValues;
import kvstore.course.gym.SeededRandom;
import kvstore.course.gym.Workload;

/**
 * The {@code broadcast} and {@code g-set} workloads. Every acknowledged value must eventually reach all nodes, and no
 * node may have a value that was refused or never sent. The values are 0, 1, 2 and so on.
 */
final class SetWorkload implements Workload {
    private static final String READ = "read";

    private final String add;
    private final String addedField;
    private final String readField;
    private final SeededRandom random;

    private int requested;
    private final BitSet acknowledged = new BitSet();
    private final BitSet refused = new BitSet();
    private final Map<Integer, Call> adds = new HashMap<>();

    private final Map<Integer, Long> acknowledgedAt = new HashMap<>();

    /** For each value, the start time of the last read that missed it after it had been acknowledged. */
    private final Map<Integer, Long> missed = new HashMap<>();

    SetWorkload(String add, String addedField, String readField, SeededRandom random) {
        this.add = add;
        this.addedField = addedField;
        this.readField = readField;
        this.random = random;
    }

    @Override
    public boolean needsTopology() {
        return add.equals("broadcast");
    }

    @Override
    public JsonObject request(int client) {
        if (random.next("kind of request", 2) == 0) {
            return Workload.body(READ);
        }
        JsonObject request = Workload.body(add);
        request.addProperty(addedField, requested++);
        return request;
    }

    @Override
    public Optional<String> field(String requestType) {
        return requestType.equals(READ) ? Optional.of(readField) : Optional.empty();
    }

    @Override
    public Optional<Failure> ended(Call call) {
        if (call.type().equals(add)) {
            int value = call.asked(addedField).getAsInt();
            adds.put(value, call);
            if (call.isDone() && call.answer() != null) {
                acknowledged.set(value);
                acknowledgedAt.put(value, call.answer().micros());
            }
            refused.set(value, call.outcome() == Call.Outcome.NOT_DONE);
            return Optional.empty();
        }
        return call.type().equals(READ) && call.isDone() ? read(call) : Optional.empty();
    }

    private Optional<Failure> read(Call call) {
        if (!(call.answered(readField) instanceof JsonArray values)) {
            return Optional.of(
                    Failure.of(call.node() + " has answered with a \"" + readField + "\" that is no list", call));
        }
        for (JsonElement value : values) {
            long number = JsonValues.whole(value).orElse(-1);
            if (number < 0 || number >= requested) {
                return Optional.of(Failure.of(call.node() + " has " + value + ", which no client has sent", call));
            }
        }
        BitSet absent = missing(call);
        for (int value = absent.nextSetBit(0); value >= 0; value = absent.nextSetBit(value + 1)) {
            if (acknowledgedAt.getOrDefault(value, Long.MAX_VALUE)
                    < call.request().micros()) {
                missed.merge(value, call.request().micros(), Math::max);
            }
        }
        return Optional.empty();
    }

    private BitSet missing(Call read) {
        BitSet missing = (BitSet) acknowledged.clone();
        missing.andNot(seen(read));
        return missing;
    }

    private BitSet seen(Call read) {
        BitSet seen = new BitSet();
        read.answered(readField)
                .getAsJsonArray()
                .forEach(value -> seen.set((int) JsonValues.whole(value).orElseThrow()));
        return seen;
    }

    @Override
    public boolean converges() {
        return true;
    }

    @Override
    public Optional<Failure> verdict(List<Call> lastReads) {
        for (Call read : lastReads) {
            BitSet missing = missing(read);
            if (!missing.isEmpty()) {
                String others = missing.cardinality() == 1 ? "" : " and " + (missing.cardinality() - 1) + " more";
                return wrong(read, missing, "lacks", others + ", which %s has acknowledged");
            }
            BitSet wrong = seen(read);
            wrong.and(refused);
            if (!wrong.isEmpty()) {
                return wrong(read, wrong, "has", ", although %s has answered that it was not added");
            }
        }
        return Optional.empty();
    }

    private Optional<Failure> wrong(Call read, BitSet values, String verb, String rest) {
        int value = values.nextSetBit(0);
        Call added = Objects.requireNonNull(adds.get(value));
        return Optional.of(new Failure(
                read.node() + " " + verb + " " + value + String.format(Locale.ROOT, rest, added.node()),
                Stream.of(added, read).flatMap(Failure::messages).toList(),
                new JsonPrimitive(value)));
    }

    /** Reports the propagation latency: the time from a value's acknowledgement until every read contained it. */
    @Override
    public List<String> notes() {
        long[] millis = acknowledgedAt.entrySet().stream()
                .mapToLong(value -> missed.getOrDefault(value.getKey(), 0L) - value.getValue())
                .map(micros -> Math.max(0, micros) / 1000)
                .sorted()
                .toArray();
        if (millis.length == 0) {
            return List.of();
        }
        return List.of(String.format(
                Locale.ROOT,
                "values were in every read after: %d ms (half of them), %d ms (95%%), %d ms (all)",
                millis[millis.length / 2],
                millis[millis.length * 95 / 100],
                millis[millis.length - 1]));
    }
}
