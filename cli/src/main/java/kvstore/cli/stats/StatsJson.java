package kvstore.cli.stats;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringWriter;
import kvstore.StoreStats;

/** Formats all statistics of a store as a single-line JSON object. */
public final class StatsJson {
    private StatsJson() {}

    /** Returns the JSON, with the statistics in the engine's order. A main one that is not measured is null. */
    public static String of(StoreStats stats) throws IOException {
        StringWriter text = new StringWriter();
        JsonWriter writer = new JsonWriter(text);
        writer.beginObject();
        for (String name : StatsText.MAIN) {
            if (stats.value(name).isEmpty()) {
                writer.name(name).nullValue();
            }
        }
        for (StoreStats.Stat stat : stats.all()) {
            writer.name(stat.name()).value(stat.value());
        }
        writer.endObject();
        return text.toString();
    }
}
