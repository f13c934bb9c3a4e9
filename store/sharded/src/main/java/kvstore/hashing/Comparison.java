package kvstore.hashing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The key distribution and key movement that result from a change of the node list.
 *
 * @param before the number of keys per node before the change
 * @param after the number of keys per node after the change
 * @param moved the number of keys that changed nodes
 * @param needlessly the number of keys that moved between nodes that are in both lists
 * @param ideal the minimum number of keys that must move for an even distribution
 */
public record Comparison(
        Map<String, Integer> before, Map<String, Integer> after, int moved, int needlessly, double ideal) {
    /** Places the same random keys on both node lists and compares the results. */
    public static Comparison of(Method method, List<String> from, List<String> to, int keys, long seed) {
        Placement old = method.place(from);
        Placement next = method.place(to);
        Map<String, Integer> before = new LinkedHashMap<>();
        Map<String, Integer> after = new LinkedHashMap<>();
        from.forEach(node -> before.put(node, 0));
        to.forEach(node -> after.put(node, 0));
        int moved = 0;
        int needlessly = 0;
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < keys; i++) {
            long hash = random.nextLong();
            String was = old.nodeOf(hash);
            String is = next.nodeOf(hash);
            before.merge(was, 1, Integer::sum);
            after.merge(is, 1, Integer::sum);
            if (!was.equals(is)) {
                moved++;
                needlessly += to.contains(was) && from.contains(is) ? 1 : 0;
            }
        }
        long gone = from.stream().filter(node -> !to.contains(node)).count();
        long come = to.stream().filter(node -> !from.contains(node)).count();
        double ideal = keys * Math.max((double) gone / from.size(), (double) come / to.size());
        return new Comparison(before, after, moved, needlessly, ideal);
    }

    /** Returns the ratio of the highest load to the average load. */
    public static double busiest(Map<String, Integer> loads) {
        double sum = loads.values().stream().mapToInt(Integer::intValue).sum();
        int most = loads.values().stream().mapToInt(Integer::intValue).max().orElse(0);
        return most * loads.size() / sum;
    }
}
