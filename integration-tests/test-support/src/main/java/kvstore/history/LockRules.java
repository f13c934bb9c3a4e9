package kvstore.history;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks rules 15 to 17 against all holders of one lock. All timestamps must come from the same clock. */
public final class LockRules {
    /** Among the holders with a lower token, the one whose ownership ended last. */
    private @Nullable LockTenure last;

    /** Among the holders with a lower token, the last one that wrote. */
    private @Nullable LockTenure writer;

    private long highest;

    private LockRules() {}

    /** Returns the first violation found, if any. */
    public static Optional<Violation> violation(Collection<LockTenure> ofOneLock) {
        LockRules rules = new LockRules();
        List<LockTenure> byToken = ofOneLock.stream()
                .sorted(Comparator.comparingLong(LockTenure::token))
                .toList();
        return byToken.stream().flatMap(next -> rules.violation(next).stream()).findFirst();
    }

    private Optional<Violation> violation(LockTenure next) {
        LockTenure before = last;
        LockTenure wrote = writer;
        long token = highest;
        highest = next.token();
        if (before == null || next.ended() > before.ended()) {
            last = next;
        }
        if (next.written() > 0) {
            writer = next;
        }
        if (next.token() == token) {
            return Optional.of(Violation.of("Rule 2: a token was given out twice", before, next));
        }
        if (before != null && before.ended() > next.began()) {
            String rule = before.began() < Math.max(next.began(), next.ended())
                    ? "Rule 16: two programs had the lock at the same time"
                    : "Rule 17: the next owner has a lower token";
            return Optional.of(Violation.of(rule, before, next));
        }
        if (wrote != null && wrote.written() > next.token()) {
            return Optional.of(Violation.of("Rule 17: an old token was good for a change", wrote, next));
        }
        if (wrote != null && wrote.token() > next.saw()) {
            return Optional.of(Violation.of("Rule 17: the guarded data went back", wrote, next));
        }
        return Optional.empty();
    }
}
