package kvstore.course.gym.workload;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kvstore.course.gym.Call;
import kvstore.course.gym.Failure;
import kvstore.course.gym.SeededRandom;
import kvstore.course.gym.Workload;

/**
 * The {@code lin-kv} workload, which checks linearizability: some order of all calls must explain every response, with
 * each call taking effect between its request and its response. Keys are checked independently.
 *
 * <p>The check is exponential in the number of concurrent calls and of writes with unknown outcome. Therefore only a
 * few clients share a key, and they move to a new key after a limited number of calls.
 */
final class LinearizableWorkload implements Workload {
    private static final int CLIENTS_OF_A_KEY = 10;
    private static final int VALUES = 5;

    private final SeededRandom random;
    private final List<Register> registers = new ArrayList<>();
    private final Map<Integer, Register> current = new HashMap<>();

    LinearizableWorkload(SeededRandom random) {
        this.random = random;
    }

    @Override
    public JsonObject request(int client) {
        Register register = current.compute(
                client / CLIENTS_OF_A_KEY, (group, old) -> old == null || old.isFull() ? newRegister() : old);
        register.begun();
        JsonObject request;
        switch (random.next("kind of request", 3)) {
            case 0 -> request = Workload.body("read");
            case 1 -> {
                request = Workload.body("write");
                request.addProperty("value", random.next("value", VALUES));
            }
            default -> {
                request = Workload.body("cas");
                request.addProperty("from", random.next("value", VALUES));
                request.addProperty("to", random.next("value", VALUES));
            }
        }
        request.addProperty("key", register.key());
        return request;
    }

    private Register newRegister() {
        Register register = new Register(registers.size());
        registers.add(register);
        return register;
    }

    @Override
    public Optional<String> field(String requestType) {
        return requestType.equals("read") ? Optional.of("value") : Optional.empty();
    }

    @Override
    public Optional<Failure> ended(Call call) {
        registers.get(call.asked("key").getAsInt()).ended(call);
        return Optional.empty();
    }

    @Override
    public Optional<Failure> verdict(List<Call> lastReads) {
        return registers.stream()
                .flatMap(register -> register.verdict().stream())
                .findFirst();
    }
}
