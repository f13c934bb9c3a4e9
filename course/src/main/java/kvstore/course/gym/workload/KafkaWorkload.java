package kvstore.course.gym.workload;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import kvstore.course.gym.Call;
import kvstore.course.gym.Failure;
import kvstore.course.gym.JsonValues;
import kvstore.course.gym.SeededRandom;
import kvstore.course.gym.Workload;
import kvstore.course.gym.workload.KafkaLog.Entry;

/**
 * The {@code kafka} workload: append-only logs, one per key, with committed consumer offsets. This class generates the
 * requests and decodes the responses; {@link KafkaLog} checks them. The messages are 0, 1, 2 and so on, across all
 * keys. After the load, final polls must return every acknowledged message.
 */
final class KafkaWorkload implements Workload {
    private static final String SEND = "send";
    private static final String POLL = "poll";
    private static final String COMMIT = "commit_offsets";
    private static final String LIST = "list_committed_offsets";
    private static final String OFFSETS = "offsets";
    private static final Map<String, String> RESPONSE_FIELDS = Map.of(SEND, "offset", POLL, "msgs", LIST, OFFSETS);

    /** The number of keys in use at a time, and the maximum number of keys in a request. */
    private static final int ACTIVE_KEYS = 4;

    /** A key is replaced after this many sends, which bounds the size of a poll response. */
    private static final int MAX_SENDS_PER_KEY = 100;

    private final SeededRandom random;
    private final Map<String, KafkaLog> logs = new LinkedHashMap<>();
    private final List<KafkaLog> active = new ArrayList<>();

    private long nextMessage;
    private boolean loadEnded;
    private boolean advanced;

    KafkaWorkload(SeededRandom random) {
        this.random = random;
        for (int i = 0; i < ACTIVE_KEYS; i++) {
            active.add(newLog());
        }
    }

    private KafkaLog newLog() {
        return logs.computeIfAbsent(Integer.toString(logs.size()), KafkaLog::new);
    }

    @Override
    public JsonObject request(int client) {
        return switch (random.next("kind of request", 10)) {
            case 0 -> list();
            case 1 -> commit();
            case 2, 3, 4 -> poll();
            default -> send();
        };
    }

    private JsonObject send() {
        int slot = random.next("key", ACTIVE_KEYS);
        if (active.get(slot).sentCount() == MAX_SENDS_PER_KEY) {
            active.set(slot, newLog());
        }
        KafkaLog log = active.get(slot);
        log.sending(nextMessage);
        JsonObject request = Workload.body(SEND);
        request.addProperty("key", log.key());
        request.addProperty("msg", nextMessage++);
        return request;
    }

    /** Polls each key after its last polled message, or from a random earlier offset so that polls overlap. */
    private JsonObject poll() {
        JsonObject offsets = new JsonObject();
        for (KafkaLog log : active) {
            long next = log.highestPolled() + 1;
            boolean rewind = random.next("rewind", 4) == 0;
            offsets.addProperty(log.key(), rewind ? (long) (random.next("offset") * next) : next);
        }
        return withOffsets(POLL, offsets);
    }

    /** Commits everything polled so far, or polls if there is nothing to commit. */
    private JsonObject commit() {
        JsonObject offsets = new JsonObject();
        for (KafkaLog log : active) {
            if (log.highestPolled() >= 0) {
                log.committing(log.highestPolled());
                offsets.addProperty(log.key(), log.highestPolled());
            }
        }
        return offsets.isEmpty() ? poll() : withOffsets(COMMIT, offsets);
    }

    private JsonObject list() {
        JsonArray keys = new JsonArray();
        active.forEach(log -> keys.add(log.key()));
        JsonObject request = Workload.body(LIST);
        request.add("keys", keys);
        return request;
    }

    private static JsonObject withOffsets(String type, JsonObject offsets) {
        JsonObject request = Workload.body(type);
        request.add(OFFSETS, offsets);
        return request;
    }

    @Override
    public Optional<String> field(String requestType) {
        return Optional.ofNullable(RESPONSE_FIELDS.get(requestType));
    }

    @Override
    public Optional<Failure> ended(Call call) {
        return switch (call.type()) {
            case SEND -> checkSend(call);
            case POLL -> call.isDone() ? checkPoll(call) : Optional.empty();
            case LIST -> call.isDone() ? checkList(call) : Optional.empty();
            default -> Optional.empty();
        };
    }

    private Optional<Failure> checkSend(Call call) {
        KafkaLog log = log(call.asked("key").getAsString());
        long message = call.asked("msg").getAsLong();
        if (!call.isDone()) {
            return call.outcome() == Call.Outcome.NOT_DONE ? log.rejected(message, call) : Optional.empty();
        }
        long offset = JsonValues.whole(call.answered("offset")).orElse(-1);
        return offset < 0
                ? malformed(call, "\"offset\" must be a non-negative integer")
                : log.acknowledged(new Entry(offset, message, call));
    }

    private Optional<Failure> checkPoll(Call call) {
        JsonObject requested = call.asked(OFFSETS).getAsJsonObject();
        if (!(call.answered("msgs") instanceof JsonObject messages)
                || !requested.keySet().containsAll(messages.keySet())) {
            return malformed(call, "\"msgs\" must be an object with only the requested keys");
        }
        for (String key : messages.keySet()) {
            Optional<List<Entry>> entries = entries(messages.get(key), call);
            if (entries.isEmpty()) {
                return malformed(call, "each key in \"msgs\" must have a list of [offset, message] pairs of integers");
            }
            Optional<Failure> failure = log(key).polled(requested.get(key).getAsLong(), entries.get());
            if (failure.isPresent()) {
                return failure;
            }
            if (loadEnded) {
                advanced |= log(key).confirm(entries.get());
            }
        }
        return Optional.empty();
    }

    /** Decodes a list of {@code [offset, message]} pairs. Returns empty if the value has another shape. */
    private static Optional<List<Entry>> entries(JsonElement value, Call poll) {
        if (!(value instanceof JsonArray pairs)) {
            return Optional.empty();
        }
        List<Entry> entries = new ArrayList<>();
        for (JsonElement element : pairs) {
            if (!(element instanceof JsonArray pair) || pair.size() != 2) {
                return Optional.empty();
            }
            OptionalLong offset = JsonValues.whole(pair.get(0));
            OptionalLong message = JsonValues.whole(pair.get(1));
            if (offset.isEmpty() || message.isEmpty()) {
                return Optional.empty();
            }
            entries.add(new Entry(offset.getAsLong(), message.getAsLong(), poll));
        }
        return Optional.of(entries);
    }

    private Optional<Failure> checkList(Call call) {
        if (!(call.answered(OFFSETS) instanceof JsonObject offsets)
                || offsets.asMap().values().stream()
                        .anyMatch(offset -> JsonValues.whole(offset).isEmpty())) {
            return malformed(call, "\"offsets\" must be an object that maps keys to integers");
        }
        return offsets.keySet().stream()
                .filter(logs::containsKey)
                .flatMap(key -> log(key).listed(offsets.get(key).getAsLong(), call).stream())
                .findFirst();
    }

    private KafkaLog log(String key) {
        return Objects.requireNonNull(logs.get(key));
    }

    private static Optional<Failure> malformed(Call call, String rule) {
        return Optional.of(Failure.of(call.node() + " sent a malformed " + call.type() + "_ok: " + rule, call));
    }

    @Override
    public boolean converges() {
        return true;
    }

    /**
     * Returns a poll that starts at each key's first message that no final poll has returned yet. Returns an ordinary
     * poll if no such message remains.
     */
    @Override
    public JsonObject finalRead() {
        loadEnded = true;
        advanced = false;
        JsonObject offsets = new JsonObject();
        for (KafkaLog log : logs.values()) {
            if (offsets.size() < ACTIVE_KEYS) {
                log.firstUnconfirmed().ifPresent(offset -> offsets.addProperty(log.key(), offset));
            }
        }
        return offsets.isEmpty() ? poll() : withOffsets(POLL, offsets);
    }

    @Override
    public boolean finalReadsAdvanced() {
        return advanced;
    }

    @Override
    public Optional<Failure> verdict(List<Call> lastReads) {
        return logs.values().stream()
                .flatMap(log -> log.lostWrite(lastReads.get(0)).stream())
                .findFirst();
    }
}
