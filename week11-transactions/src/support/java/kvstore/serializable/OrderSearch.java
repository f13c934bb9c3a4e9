package kvstore.serializable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import kvstore.serializable.Transaction.Outcome;

/**
 * Depth-first search for a serial order, with memoization, as in a linearizability checker. A put or delete erases the
 * list from which {@link KeyHistory} infers the version order, so such histories are replayed on a {@link ModelStore}.
 *
 * <p>The cost is exponential in the number of concurrent transactions, which includes those with an unknown outcome.
 */
final class OrderSearch {
    private static final int MAX_STATES = 500_000;

    /** @param done indexes into {@link #transactions} */
    private record State(BitSet done, ModelStore store) {}

    /** The beginning of a serial order, and the state after it. */
    private record Prefix(List<Transaction> order, State state) {
        long committed() {
            return order.stream().filter(OrderSearch::isCommitted).count();
        }
    }

    /** In the order in which they are tried: committed ones first, by end time. That is usually the store's order. */
    private final List<Transaction> transactions;

    OrderSearch(List<Transaction> history) {
        transactions = history.stream()
                .filter(each -> isCommitted(each) || (each.outcome() == Outcome.UNKNOWN && each.writes()))
                .sorted(Comparator.comparing(Transaction::outcome).thenComparingLong(Transaction::end))
                .toList();
    }

    /** Returns an anomaly if no order of all committed and some unknown transactions explains their reads. */
    Optional<Anomaly> findAnomaly() {
        long committed = transactions.stream().filter(OrderSearch::isCommitted).count();
        Prefix longest = new Prefix(List.of(), new State(new BitSet(), ModelStore.EMPTY));
        Deque<Prefix> open = new ArrayDeque<>(List.of(longest));
        Set<State> seen = new HashSet<>();
        while (!open.isEmpty()) {
            Prefix prefix = open.removeFirst();
            if (prefix.committed() == committed) {
                return Optional.empty();
            }
            if (prefix.committed() > longest.committed()) {
                longest = prefix;
            }
            int[] candidates = candidates(prefix).toArray();
            for (int i = candidates.length - 1; i >= 0; i--) {
                // Unknown outcomes wait at the end, so an order that needs few of them is found early.
                extend(prefix, candidates[i])
                        .filter(next -> seen.add(next.state()))
                        .ifPresent(isCommitted(transactions.get(candidates[i])) ? open::addFirst : open::addLast);
            }
            if (seen.size() > MAX_STATES) {
                throw new IllegalArgumentException("too many orders to search; run fewer concurrent transactions on"
                        + " keys with puts or deletes: transactions=" + transactions.size());
            }
        }
        return Optional.of(explain(longest));
    }

    /** Returns the indexes of the transactions that real time allows next. A committed one must remain. */
    private IntStream candidates(Prefix prefix) {
        BitSet done = prefix.state().done();
        long earliestEnd = transactions.get(done.nextClearBit(0)).end();
        return IntStream.range(0, transactions.size())
                .filter(index -> !done.get(index) && transactions.get(index).start() <= earliestEnd);
    }

    private Optional<Prefix> extend(Prefix prefix, int index) {
        Transaction next = transactions.get(index);
        return prefix.state().store().after(next).map(store -> {
            BitSet done = (BitSet) prefix.state().done().clone();
            done.set(index);
            List<Transaction> order = new ArrayList<>(prefix.order());
            order.add(next);
            return new Prefix(order, new State(done, store));
        });
    }

    private Anomaly explain(Prefix longest) {
        List<Transaction> blocked = candidates(longest)
                .mapToObj(transactions::get)
                .filter(OrderSearch::isCommitted)
                .toList();
        List<String> evidence = List.of(
                "A longest valid order is " + names(longest.order()) + ".",
                "It leaves " + longest.state().store() + ".",
                "One of " + names(blocked) + " must be next, but each read something else.");
        List<Transaction> named = new ArrayList<>(longest.order());
        named.addAll(blocked);
        return new Anomaly(Anomaly.Type.INCOMPATIBLE_ORDER, true, evidence, named);
    }

    private static List<String> names(List<Transaction> transactions) {
        return transactions.stream().map(Transaction::name).toList();
    }

    private static boolean isCommitted(Transaction transaction) {
        return transaction.outcome() == Outcome.COMMITTED;
    }
}
