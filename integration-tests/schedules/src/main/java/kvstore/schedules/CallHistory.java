package kvstore.schedules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The calls of a trial, and a search for their linearization against the {@link Model}. The checker in {@code
 * kvstore.linearizable} models plain registers, which cannot express a clock that expires keys.
 *
 * <p><b>Threads.</b> Fray never switches threads inside this class, because it has no scheduling point.
 */
final class CallHistory {
    /**
     * The result of a call: the states in which it is possible, and its change of the state.
     *
     * @param committing the tick at which the call began to commit a transaction, if it did
     */
    record Effect(String text, Predicate<Model> possible, UnaryOperator<Model> change, int committing) {
        static final Effect NONE = read("", model -> true);

        Effect(String text, Predicate<Model> possible, UnaryOperator<Model> change) {
            this(text, possible, change, Integer.MAX_VALUE);
        }

        static Effect read(String text, Predicate<Model> possible) {
            return new Effect(text, possible, model -> model);
        }
    }

    private record Call(String name, int start, int end, Effect effect) {}

    private record Position(long linearized, Model model) {}

    private final List<Call> calls = new ArrayList<>();
    private int time;

    /** Returns a number that is greater than all earlier ones. */
    int stamp() {
        return ++time;
    }

    /** Records a call of the current thread that has just returned. */
    void add(String name, int start, Effect effect) {
        if (calls.size() == Long.SIZE) {
            throw new IllegalStateException("a history has at most 64 calls; shorten the scenario");
        }
        calls.add(new Call(Thread.currentThread().getName() + " " + name, start, stamp(), effect));
    }

    boolean isLinearizable() {
        return search(0, Model.EMPTY, new HashSet<>());
    }

    private boolean search(long linearized, Model model, Set<Position> visited) {
        if (Long.bitCount(linearized) == calls.size()) {
            return true;
        }
        if (!visited.add(new Position(linearized, model))) {
            return false;
        }
        int firstEnd = calls.get(Long.numberOfTrailingZeros(~linearized)).end(); // the calls are ordered by their ends
        for (int i = 0; i < calls.size(); i++) {
            Effect effect = calls.get(i).effect();
            boolean candidate = (linearized & (1L << i)) == 0 && calls.get(i).start() < firstEnd;
            if (candidate
                    && isPossible(calls.get(i), model)
                    && search(linearized | (1L << i), effect.change().apply(model), visited)) {
                return true;
            }
        }
        return false;
    }

    /** P23.3: a call that overlaps a commit may evaluate TTLs at any time since that commit began. */
    private boolean isPossible(Call call, Model model) {
        int earliest = calls.stream()
                .filter(other -> other.start() < call.end() && call.start() < other.end())
                .mapToInt(other -> other.effect().committing())
                .reduce(model.now(), Math::min);
        return IntStream.rangeClosed(earliest, model.now())
                .anyMatch(tick -> call.effect().possible().test(new Model(model.entries(), tick)));
    }

    @Override
    public String toString() {
        return calls.stream()
                .sorted(Comparator.comparingInt(Call::start))
                .map(call -> String.format(
                        Locale.ROOT,
                        "%4d-%-4d %s %s",
                        call.start(),
                        call.end(),
                        call.name(),
                        call.effect().text()))
                .collect(Collectors.joining("\n"));
    }
}
