package kvstore.lab;

import java.util.Optional;

/**
 * The result of checking one crash state.
 *
 * @param state the state's name, as accepted by {@code --state}
 * @param operation the number of scenario operations before the power loss
 * @param reached the commit that the store recovered to, or -1 if recovery failed
 */
public record Finding(String state, int operation, Outcome outcome, int reached, Optional<BrokenPromise> broken) {
    /**
     * Returns the kind of state, such as {@code torn}. For repeated crashes, returns {@code then} and the kind of the
     * last state.
     */
    String kind() {
        int last = state.lastIndexOf(": ");
        String kind = state.substring(last + 2).split(" ", 2)[0];
        return state.contains(Recovery.THEN) ? "then " + kind : kind;
    }
}
