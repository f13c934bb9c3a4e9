package kvstore.linearizable;

import java.nio.LongBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Backtracking search for a linearization of a history, based on J. Wing and C. Gong, "Testing and Verifying Concurrent
 * Objects", Journal of Parallel and Distributed Computing 17, 1993. It uses the memoization of G. Lowe, "Testing for
 * Linearizability", Concurrency and Computation 29(4), 2017: each combination of linearized calls and resulting state
 * is explored once.
 *
 * <p>A call is a candidate if no remaining call returned before it was invoked. A candidate read that matches the
 * current state is linearized immediately: it changes nothing, so any valid order of the remaining calls is still valid
 * with the read first. The same applies to a failed swap. The search therefore branches only on calls that change the
 * state.
 */
final class LinearizationSearch {
    private static final int MISSING = 0;

    private final List<Event> events;
    private final int[][] keys;
    private final int[][] values;
    private final int[][] expected;
    private final int[] state;
    private final BitSet done = new BitSet();
    private final ArrayDeque<Integer> order = new ArrayDeque<>();
    private final Set<LongBuffer> tried = new HashSet<>();
    private int required;
    private List<Integer> longest = List.of();

    LinearizationSearch(History history) {
        List<String> allKeys = List.copyOf(history.keys());
        Map<@Nullable String, Integer> valueNumbers = new HashMap<>();
        valueNumbers.put(null, MISSING);
        this.events = history.events();
        this.state = new int[allKeys.size()];
        history.initial().forEach((key, value) -> state[allKeys.indexOf(key)] = number(valueNumbers, value));
        this.keys = new int[events.size()][];
        this.values = new int[events.size()][];
        this.expected = new int[events.size()][];
        for (int i = 0; i < keys.length; i++) {
            Event event = events.get(i);
            keys[i] =
                    event.entries().keySet().stream().mapToInt(allKeys::indexOf).toArray();
            values[i] = numbers(valueNumbers, event.entries());
            expected[i] = numbers(valueNumbers, event.expected());
            required += event.isOptional() ? 0 : 1;
        }
    }

    private static int[] numbers(Map<@Nullable String, Integer> valueNumbers, Map<String, @Nullable String> entries) {
        return entries.values().stream()
                .mapToInt(value -> number(valueNumbers, value))
                .toArray();
    }

    private static int number(Map<@Nullable String, Integer> numbers, @Nullable String value) {
        return numbers.computeIfAbsent(value, unknown -> numbers.size());
    }

    /** Returns whether a linearization exists. */
    boolean run() {
        int before = order.size();
        takeThoseThatChangeNothing();
        if (required == 0) {
            return true;
        }
        if (order.size() > longest.size() || longest.isEmpty()) {
            longest = List.copyOf(order);
        }
        if (tried.add(position())) {
            for (int write : next(true)) {
                if (!fits(write)) {
                    continue;
                }
                int[] overwritten = apply(write);
                take(write);
                if (run()) {
                    return true;
                }
                takeBack();
                restore(write, overwritten);
            }
        }
        while (order.size() > before) {
            takeBack();
        }
        return false;
    }

    /** After {@link #run} has failed, describes the longest valid partial order and the calls that cannot follow it. */
    String describeDeadEnd() {
        StringBuilder text = new StringBuilder("the longest order that fits:\n");
        longest.forEach(event ->
                text.append("    ").append(events.get(event).describe()).append('\n'));
        text.append("and none of these fits after it:\n");
        for (int i = 0; i < events.size(); i++) {
            if (!longest.contains(i)) {
                text.append("    ").append(events.get(i).describe()).append('\n');
            }
        }
        return text.toString();
    }

    private void takeThoseThatChangeNothing() {
        boolean more = true;
        while (more) {
            more = false;
            for (int read : next(false)) {
                if (fits(read)) {
                    take(read);
                    more = true;
                }
            }
        }
    }

    /** Returns the candidates for the next call: the mutating ones if {@code changes} is set, otherwise the others. */
    private int[] next(boolean changes) {
        int[] found = new int[8];
        int count = 0;
        long firstEnd = Long.MAX_VALUE;
        for (int i = done.nextClearBit(0); i < events.size(); i = done.nextClearBit(i + 1)) {
            Event event = events.get(i);
            if (event.called() > firstEnd) {
                break;
            }
            firstEnd = Math.min(firstEnd, event.returned());
            if (event.kind().changes() == changes) {
                found = count < found.length ? found : Arrays.copyOf(found, 2 * count);
                found[count++] = i;
            }
        }
        return Arrays.copyOf(found, count);
    }

    /** Returns whether the call's result is consistent with the current state. */
    private boolean fits(int event) {
        return switch (events.get(event).kind()) {
            case WRITE -> true;
            case READ -> isThere(keys[event], values[event]);
            case SWAP -> isThere(keys[event], expected[event]);
            case REFUSED -> !isThere(keys[event], values[event]);
        };
    }

    private boolean isThere(int[] keys, int[] values) {
        for (int i = 0; i < keys.length; i++) {
            if (state[keys[i]] != values[i]) {
                return false;
            }
        }
        return true;
    }

    private int[] apply(int write) {
        int[] overwritten = new int[keys[write].length];
        for (int i = 0; i < overwritten.length; i++) {
            overwritten[i] = state[keys[write][i]];
            state[keys[write][i]] = values[write][i];
        }
        return overwritten;
    }

    private void restore(int write, int[] overwritten) {
        for (int i = 0; i < overwritten.length; i++) {
            state[keys[write][i]] = overwritten[i];
        }
    }

    private void take(int event) {
        done.set(event);
        order.addLast(event);
        required -= events.get(event).isOptional() ? 0 : 1;
    }

    private void takeBack() {
        int last = order.removeLast();
        done.clear(last);
        required += events.get(last).isOptional() ? 0 : 1;
    }

    /** Returns the memoization key: the set of linearized calls and the resulting state. */
    private LongBuffer position() {
        long[] calls = done.toLongArray();
        long[] position = Arrays.copyOf(calls, calls.length + state.length);
        for (int i = 0; i < state.length; i++) {
            position[calls.length + i] = state[i];
        }
        return LongBuffer.wrap(position);
    }
}
