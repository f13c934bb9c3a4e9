package kvstore.cluster.simulated;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.cluster.simulated.Access.Value;

/**
 * The operations of a run on several keys, with a brute-force check of strict serializability. The check knows nothing
 * about the protocol. Unlike a list-append checker, it accepts conditions and touches, but only short histories.
 */
final class TransactionHistory {
    /** The end of an operation that has no response, and may take effect at any time after its start. */
    static final long OPEN = Long.MAX_VALUE;

    private record Operation(String name, long startNanos, long endNanos, List<Access> accesses) {
        @Override
        public String toString() {
            String end = endNanos == OPEN ? "" : millis(endNanos);
            return "  %9s ..%9s ms  %s: %s".formatted(millis(startNanos), end, name, accesses);
        }

        private static String millis(long nanos) {
            return String.format(Locale.ROOT, "%.2f", nanos / 1e6);
        }
    }

    private record Position(BitSet done, Map<ByteString, Value> state) {}

    private final List<Operation> operations = new ArrayList<>();

    /** Records accesses that must have happened atomically within an interval. */
    void add(String name, long startNanos, long endNanos, List<Access> accesses) {
        operations.add(new Operation(name, startNanos, endNanos, List.copyOf(accesses)));
    }

    /** Returns whether a serial order that respects real time explains all operations. All keys start absent. */
    boolean isStrictlySerializable() {
        return search(new Position(new BitSet(), Map.of()), new HashSet<>());
    }

    private boolean search(Position position, Set<Position> visited) {
        if (!visited.add(position)) {
            return false;
        }
        int[] left = IntStream.range(0, operations.size())
                .filter(i -> !position.done.get(i))
                .toArray();
        long firstEnd = IntStream.of(left)
                .mapToLong(i -> operations.get(i).endNanos)
                .min()
                .orElse(OPEN);
        for (int next : left) {
            Operation operation = operations.get(next);
            if (operation.startNanos <= firstEnd) {
                Map<ByteString, Value> state = new HashMap<>(position.state);
                BitSet done = (BitSet) position.done.clone();
                done.set(next);
                if (operation.accesses.stream().allMatch(access -> access.step().test(state))
                        && search(new Position(done, state), visited)) {
                    return true;
                }
            }
        }
        return left.length == 0;
    }

    @Override
    public String toString() {
        return operations.stream()
                .sorted(Comparator.comparingLong(Operation::startNanos))
                .map(operation -> operation + "\n")
                .collect(Collectors.joining());
    }
}
