package kvstore.course.gym.workload;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import kvstore.course.gym.Call;
import kvstore.course.gym.Failure;
import kvstore.course.gym.JsonValues;
import kvstore.course.gym.SeededRandom;
import kvstore.course.gym.SentMessage;
import kvstore.course.gym.TransactionSettings;
import kvstore.course.gym.Workload;
import kvstore.serializable.Anomaly;
import kvstore.serializable.Operation;
import kvstore.serializable.Report;
import kvstore.serializable.Serializability;
import kvstore.serializable.Transaction;
import kvstore.serializable.Transaction.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The {@code txn-list-append} and {@code txn-rw-register} workloads. A transaction is a list of operations of the form
 * {@code [function, key, value]}. This class generates them and decodes the responses; {@link Serializability} and
 * {@link RegisterChecker} check the history.
 */
final class TransactionWorkload implements Workload {
    private static final String TXN = "txn";
    private static final String READ = "r";

    /** What a key holds. */
    enum DataType {
        LIST("append", "a list of integers"),
        REGISTER("w", "an integer");

        private final String writeFunction;
        private final String readResult;

        DataType(String writeFunction, String readResult) {
            this.writeFunction = writeFunction;
            this.readResult = readResult;
        }
    }

    private final DataType type;
    private final TransactionSettings settings;
    private final SeededRandom random;

    /** For each key in use, the number of writes to it and to the keys that it has replaced. */
    private final long[] writes;

    /** Both lists are indexed by transaction ID. */
    private final List<Transaction> history = new ArrayList<>();

    private final List<Call> calls = new ArrayList<>();

    TransactionWorkload(DataType type, TransactionSettings settings, SeededRandom random) {
        this.type = type;
        this.settings = settings;
        this.random = random;
        this.writes = new long[settings.keyCount()];
    }

    @Override
    public JsonObject request(int client) {
        JsonArray operations = new JsonArray();
        for (int count = 1 + random.next("length", settings.maxLength()); count > 0; count--) {
            int slot = random.next("key", writes.length);
            boolean write = random.next("kind of operation", 2) == 0;
            JsonArray operation = new JsonArray();
            operation.add(write ? type.writeFunction : READ);
            operation.add(writes[slot] / settings.maxWritesPerKey() * writes.length + slot);
            operation.add(write ? Long.valueOf(writes[slot]++ % settings.maxWritesPerKey() + 1) : null);
            operations.add(operation);
        }
        JsonObject request = Workload.body(TXN);
        request.add(TXN, operations);
        return request;
    }

    @Override
    public Optional<String> field(String requestType) {
        return requestType.equals(TXN) ? Optional.of(TXN) : Optional.empty();
    }

    @Override
    public Optional<Failure> ended(Call call) {
        JsonArray requested = call.asked(TXN).getAsJsonArray();
        JsonElement completed = call.isDone() ? call.answered(TXN) : requested;
        if (!(completed instanceof JsonArray results) || results.size() != requested.size()) {
            return malformed(call);
        }
        List<Operation> operations = new ArrayList<>();
        for (int i = 0; i < requested.size(); i++) {
            JsonArray request = requested.get(i).getAsJsonArray();
            Operation operation = decode(request, results.get(i));
            if (operation == null) {
                return malformed(call);
            }
            if (call.isDone() || !isRead(request)) {
                operations.add(operation);
            }
        }
        Outcome outcome = switch (call.outcome()) {
            case DONE -> Outcome.COMMITTED;
            case NOT_DONE -> Outcome.ABORTED;
            case UNKNOWN -> Outcome.UNKNOWN;
        };
        long end = call.answer() == null ? Long.MAX_VALUE : call.answer().micros();
        history.add(new Transaction(history.size(), outcome, call.request().micros(), end, operations));
        calls.add(call);
        return Optional.empty();
    }

    private static boolean isRead(JsonArray operation) {
        return operation.get(0).getAsString().equals(READ);
    }

    /** Returns {@code null} unless the result repeats the request, with a read's value filled in. */
    private @Nullable Operation decode(JsonArray request, JsonElement result) {
        if (!(result instanceof JsonArray parts) || parts.size() != request.size()) {
            return null;
        }
        for (int i = 0; i < (isRead(request) ? 2 : 3); i++) {
            if (!JsonValues.canonical(parts.get(i)).equals(JsonValues.canonical(request.get(i)))) {
                return null;
            }
        }
        String key = "key " + request.get(1);
        if (isRead(request)) {
            return type == DataType.LIST ? decodeList(key, parts.get(2)) : decodeRegister(key, parts.get(2));
        }
        long value = request.get(2).getAsLong();
        return type == DataType.LIST ? new Operation.Append(key, value) : new RegisterChecker.Write(key, value);
    }

    private static @Nullable Operation decodeList(String key, JsonElement value) {
        if (!(value instanceof JsonArray list)) {
            return value.isJsonNull() ? new Operation.Read(key, List.of()) : null;
        }
        List<Long> values = new ArrayList<>();
        list.forEach(element -> JsonValues.whole(element).ifPresent(values::add));
        return values.size() == list.size() ? new Operation.Read(key, values) : null;
    }

    private static @Nullable Operation decodeRegister(String key, JsonElement value) {
        OptionalLong number = JsonValues.whole(value);
        return number.isPresent() || value.isJsonNull() ? new RegisterChecker.Read(key, number) : null;
    }

    private Optional<Failure> malformed(Call call) {
        return Optional.of(Failure.of(
                call.node() + " sent a malformed txn_ok: \"txn\" must repeat the request's operations in order, with "
                        + type.readResult + " or null as the value of each read",
                call));
    }

    @Override
    public Optional<Failure> verdict(List<Call> lastReads) {
        Report report = type == DataType.LIST ? Serializability.check(history) : RegisterChecker.check(history);
        return report.anomalies().stream()
                .filter(settings.model()::forbids)
                .findFirst()
                .map(this::failure);
    }

    private Failure failure(Anomaly anomaly) {
        List<SentMessage> proof = anomaly.transactions().stream()
                .distinct()
                .flatMap(transaction -> Failure.messages(calls.get(transaction.id())))
                .toList();
        String model = settings.model().name().toLowerCase(Locale.ROOT).replace('_', '-');
        return new Failure("the transactions are not " + model + ". " + anomaly, proof, null);
    }
}
