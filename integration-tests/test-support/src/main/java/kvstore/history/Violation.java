package kvstore.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A rule violation with a minimal set of witnesses that prove it.
 *
 * @param rule the rule's number and a description of the violation
 */
public record Violation(String rule, List<Witness> witnesses) {
    /** Creates a violation, omitting {@code null} and duplicate witnesses. */
    static Violation of(String rule, @Nullable Witness... witnesses) {
        Set<Witness> heard = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Witness> all = new ArrayList<>();
        for (Witness witness : witnesses) {
            if (witness != null && heard.add(witness)) {
                all.add(witness);
            }
        }
        all.sort(Comparator.comparingLong(Witness::began));
        return new Violation(rule, all);
    }

    /** Like {@link #toString}, but lists all calls and notifications of a history. */
    public String describeWith(History history) {
        List<Witness> all = new ArrayList<>(history.calls());
        history.watches().forEach(all::addAll);
        return of(rule, all.toArray(Witness[]::new)).toString();
    }

    /** Lists each witness on a line: its start in ms relative to the first, its duration, and its description. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(rule).append('\n');
        for (Witness witness : witnesses) {
            text.append(String.format(
                    Locale.ROOT,
                    "%10.1f ms %s  %s%n",
                    millis(witness.began() - witnesses.get(0).began()),
                    duration(witness),
                    witness.describe()));
        }
        return text.toString();
    }

    private static String duration(Witness witness) {
        if (!(witness instanceof Call call)) {
            return " ".repeat(13);
        }
        return call.ended() == Call.NEVER
                ? "+        ? ms"
                : String.format(Locale.ROOT, "+%9.1f ms", millis(call.ended() - call.began()));
    }

    private static double millis(long nanos) {
        return nanos / 1e6;
    }
}
