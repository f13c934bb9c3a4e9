package kvstore.lab.damage;

import java.util.Optional;

/**
 * The result of examining one corrupted store.
 *
 * @param limit the limit encountered, if the outcome is {@link CorruptionOutcome#LIMIT}
 * @param why an explanation, if the outcome is {@link CorruptionOutcome#BROKEN}
 */
record Finding(CorruptionOutcome outcome, Optional<DetectionLimit> limit, String why) {
    static Finding of(CorruptionOutcome outcome) {
        return new Finding(outcome, Optional.empty(), "");
    }

    static Finding limit(DetectionLimit limit) {
        return new Finding(CorruptionOutcome.LIMIT, Optional.of(limit), "");
    }

    static Finding broken(String why) {
        return new Finding(CorruptionOutcome.BROKEN, Optional.empty(), why);
    }
}
