package kvstore.course.simulate;

import com.google.gson.Gson;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import kvstore.compaction.TableInfo;
import kvstore.simulate.Amplification;
import kvstore.simulate.History;
import kvstore.simulate.Load;
import kvstore.simulate.Step;

/** Serializes a simulation history for the page's script, as the tables added and removed in each step. */
final class HistoryJson {
    private HistoryJson() {}

    static String json(Load load, History history) {
        List<Map<String, Object>> steps = new ArrayList<>();
        Set<TableInfo> before = Set.of();
        for (Step step : history.kept()) {
            Set<TableInfo> after = new HashSet<>(step.levels().tables());
            steps.add(step(step, before, after));
            before = after;
        }
        Map<String, Object> trace = new TreeMap<>();
        trace.put("keys", load.keys());
        trace.put("largest", history.largestRunBytes());
        trace.put("left", CostChart.LEFT);
        trace.put("width", CostChart.WIDTH);
        trace.put("steps", steps);
        return new Gson().toJson(trace);
    }

    private static Map<String, Object> step(Step step, Set<TableInfo> before, Set<TableInfo> after) {
        Map<String, Object> json = new TreeMap<>();
        json.put("writes", step.writes());
        json.put("what", step.what());
        json.put("figures", amplification(step.amplification()));
        json.put(
                "added",
                step.levels().tables().stream()
                        .filter(table -> !before.contains(table))
                        .map(HistoryJson::table)
                        .toList());
        json.put(
                "removed",
                before.stream()
                        .filter(table -> !after.contains(table))
                        .map(TableInfo::number)
                        .sorted()
                        .toList());
        return json;
    }

    private static List<String> amplification(Amplification stats) {
        return List.of(
                String.format(Locale.ROOT, "%.2f", stats.writeAmplification()),
                String.format(Locale.ROOT, "%.2f", stats.spaceAmplification()),
                Integer.toString(stats.readAmplification()));
    }

    private static List<Long> table(TableInfo table) {
        return List.of(
                table.number(),
                (long) table.level(),
                table.age(),
                table.bytes(),
                (long) ByteBuffer.wrap(table.smallestKey()).getInt(),
                (long) ByteBuffer.wrap(table.largestKey()).getInt());
    }
}
