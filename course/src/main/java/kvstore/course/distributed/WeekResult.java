package kvstore.course.distributed;

import java.util.ArrayList;
import java.util.List;
import kvstore.course.distributed.Ledger.Loss;
import org.jspecify.annotations.Nullable;

/**
 * The measurements of one week, which are also its JSON. An {@link Experiment} fills them in, so that a failure keeps
 * the earlier ones. Null or empty means not measured. A list has one value per round.
 */
final class WeekResult {
    /**
     * The effects of one kind of fault.
     *
     * @param victims the process that each round hit
     * @param outageMillis of the rounds in which writes resumed by themselves
     * @param operator what made writes work again, if they did not resume by themselves
     */
    record Fault(
            List<String> victims,
            Loss loss,
            List<Double> outageMillis,
            @Nullable String operator) {}

    final String name;
    final List<Double> putMicros = new ArrayList<>();
    final List<Double> getMicros = new ArrayList<>();
    final List<Double> putsPerSecond = new ArrayList<>();
    final List<String> problems = new ArrayList<>();

    @Nullable
    Integer processes;

    @Nullable
    Double fsyncsPerWrite;

    @Nullable
    Double messagesPerWrite;

    @Nullable
    Double largestShare;

    @Nullable
    Loss withoutFault;

    @Nullable
    Fault killed;

    @Nullable
    Fault diskLost;

    WeekResult(String name) {
        this.name = name;
    }

    /** Returns whether acknowledged writes were lost although all disks were intact. No week allows that. */
    boolean isWrong() {
        return (withoutFault != null && withoutFault.lost() > 0)
                || (killed != null && killed.loss().lost() > 0);
    }
}
