package kvstore.course.learn;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Reports whether a duration has elapsed since the first query, so that the work before that query does not count. */
final class TimeBudget implements BooleanSupplier {
    private final Duration limit;
    private final LongSupplier nanoClock;
    private @Nullable Long start;

    TimeBudget(Duration limit, LongSupplier nanoClock) {
        this.limit = limit;
        this.nanoClock = nanoClock;
    }

    @Override
    public boolean getAsBoolean() {
        long now = nanoClock.getAsLong();
        if (start == null) {
            start = now;
        }
        return now - start >= limit.toNanos();
    }
}
