package kvstore.course.gym.service;

import com.google.gson.JsonElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import kvstore.course.gym.SeededRandom;
import org.jspecify.annotations.Nullable;

/**
 * Last-write-wins storage with five replicas, each of which serves requests without coordination. Random pairs merge
 * periodically, and the later timestamp wins, using slightly skewed clocks. Writes can therefore be lost, and reads are
 * not monotonic.
 */
final class LastWriteWins implements ServiceStorage {
    private static final int COPIES = 5;
    private static final long MICROS_BETWEEN_MERGES = 20_000;
    private static final int MAX_MERGES = 100; // enough for the replicas to converge almost certainly
    private static final int CLOCK_ERROR_MICROS = 5_000;

    private record Stamped(long micros, JsonElement value) {
        static Stamped later(Stamped one, Stamped other) {
            return other.micros > one.micros ? other : one;
        }
    }

    private final class OneOfFive implements Copy {
        private final long clockError = random.next("clock of a copy", CLOCK_ERROR_MICROS);
        private final Map<String, Stamped> values = new HashMap<>();

        @Override
        public @Nullable JsonElement get(String key) {
            Stamped stamped = values.get(key);
            return stamped == null ? null : stamped.value;
        }

        @Override
        public void put(String key, JsonElement value) {
            values.merge(key, new Stamped(micros.getAsLong() + clockError, value), Stamped::later);
        }

        void takeOver(OneOfFive other) {
            other.values.forEach((key, stamped) -> values.merge(key, stamped, Stamped::later));
        }
    }

    private final SeededRandom random;
    private final LongSupplier micros;
    private final List<OneOfFive> copies = new ArrayList<>();
    private long merged;

    LastWriteWins(SeededRandom random, LongSupplier micros) {
        this.random = random;
        this.micros = micros;
        for (int i = 0; i < COPIES; i++) {
            copies.add(new OneOfFive());
        }
    }

    @Override
    public Copy choose(String node, boolean changes) {
        long due = (micros.getAsLong() - merged) / MICROS_BETWEEN_MERGES;
        for (long i = 0; i < Math.min(due, MAX_MERGES); i++) {
            any().takeOver(any());
        }
        merged += due * MICROS_BETWEEN_MERGES;
        return any();
    }

    private OneOfFive any() {
        return copies.get(random.next("copy", COPIES));
    }
}
