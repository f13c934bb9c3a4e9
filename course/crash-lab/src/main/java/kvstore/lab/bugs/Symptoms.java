package kvstore.lab.bugs;

import java.util.EnumSet;
import java.util.Set;
import kvstore.lab.Promise;
import kvstore.lab.experiments.ExperimentResult;

/**
 * The failures that count as detecting a specific bug. The first violation observed need not be of the promise that the
 * bug breaks: a store that has lost its log may refuse to open before any key is found missing.
 *
 * @param promises a violation of any of these counts
 * @param failure whether an operation that fails without an injected fault also counts
 */
record Symptoms(Set<Promise> promises, boolean failure) {
    private static final String FAILURE = "failure";

    Symptoms {
        promises = Set.copyOf(promises);
    }

    /**
     * Parses the {@code seen as} header of a bug file.
     *
     * @param promise always included in the result
     * @param others such as {@code P2, P8, failure}; may be empty
     */
    static Symptoms parse(Promise promise, String others) {
        Set<Promise> promises = EnumSet.of(promise);
        boolean failure = false;
        for (String word : others.split(", ", -1)) {
            if (word.equals(FAILURE)) {
                failure = true;
            } else if (!word.isEmpty()) {
                promises.add(Promise.valueOf(word));
            }
        }
        return new Symptoms(promises, failure);
    }

    boolean fit(ExperimentResult verdict) {
        return verdict.failedByItself()
                ? failure
                : verdict.broken()
                        .filter(broken -> promises.contains(broken.promise()))
                        .isPresent();
    }
}
