package kvstore.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks rule 10: no entry expires early. The cluster starts a TTL after receiving the request, and its clock is never
 * ahead of the test's, so the client's send time gives a safe lower bound.
 */
final class ExpiryCheck {
    private final History history;
    private final Timeline timeline;

    ExpiryCheck(History history, Timeline timeline) {
        this.history = history;
        this.timeline = timeline;
    }

    Optional<Violation> violation(LinearizabilityCheck moments) {
        for (Change expiry : timeline.expired()) {
            Change entry = timeline.at(expiry.key(), expiry.revision() - 1);
            Witness told = timeline.witnessOf(expiry);
            if (entry == null || entry.isGone()) {
                return Optional.of(Violation.of("Rule 11: what was not there has expired", told));
            }
            LinearizabilityCheck.Known first = moments.firstAfter(expiry.revision());
            if (first != null && first.time() < earliest(entry)) {
                List<Witness> witnesses = new ArrayList<>(setters(entry));
                witnesses.add(told);
                witnesses.add(first.by());
                return Optional.of(
                        Violation.of("Rule 10: an entry has expired early", witnesses.toArray(Witness[]::new)));
            }
        }
        return Optional.empty();
    }

    /** Returns the earliest time at which an entry may expire. */
    long earliest(Change entry) {
        return setters(entry).stream()
                .mapToLong(setter -> setter.request().timeToLiveNanos() == Request.FOR_EVER
                        ? Long.MAX_VALUE
                        : setter.began() + setter.request().timeToLiveNanos())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the requests that may have been the last to set the entry's TTL. */
    private List<Call> setters(Change entry) {
        List<Call> touches = history.calls().stream()
                .filter(call -> mayHaveTouched(call, entry))
                .toList();
        long lastDoneBegan = touches.stream()
                .filter(touch -> touch.outcome() == Call.Outcome.DONE)
                .mapToLong(Call::began)
                .max()
                .orElse(Long.MIN_VALUE);
        List<Call> setters = new ArrayList<>(
                touches.stream().filter(touch -> touch.ended() >= lastDoneBegan).toList());
        if (lastDoneBegan == Long.MIN_VALUE) {
            setters.add(Objects.requireNonNull(timeline.writerOf(entry), "who has put it"));
        }
        return setters;
    }

    private static boolean mayHaveTouched(Call call, Change entry) {
        KeyState condition = call.request().condition();
        return switch (call.outcome()) {
            case DONE ->
                call.request().touched() != null && call.seen().stream().allMatch(seen -> isOf(seen, entry));
            case UNKNOWN ->
                entry.key().equals(call.request().touched()) && (condition == null || isOf(condition, entry));
            case REFUSED -> false;
        };
    }

    private static boolean isOf(KeyState sight, Change entry) {
        return sight.key().equals(entry.key()) && sight.fits(entry);
    }
}
