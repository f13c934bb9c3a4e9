package kvstore.sharded;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Splits a multi-get into one for each server. */
final class MultiGet {
    /** A multi-get on one server. */
    interface Part {
        List<byte @Nullable []> getAll(Server server, List<byte[]> keys) throws IOException;
    }

    private MultiGet() {}

    static List<byte @Nullable []> of(List<byte[]> keys, ListRecord record, Part part) throws IOException {
        List<byte[]> indexed = List.copyOf(keys);
        Map<Server, List<Integer>> positions = new LinkedHashMap<>();
        for (int i = 0; i < indexed.size(); i++) {
            ReservedKeys.check(indexed.get(i));
            Server server = record.list().serverOf(ServerList.slotOf(indexed.get(i)));
            positions.computeIfAbsent(server, _ -> new ArrayList<>()).add(i);
        }
        List<byte @Nullable []> values = new ArrayList<>(Collections.<byte @Nullable []>nCopies(indexed.size(), null));
        for (Map.Entry<Server, List<Integer>> each : positions.entrySet()) {
            List<Integer> own = each.getValue();
            List<byte @Nullable []> found =
                    part.getAll(each.getKey(), own.stream().map(indexed::get).toList());
            for (int i = 0; i < own.size(); i++) {
                values.set(own.get(i), found.get(i));
            }
        }
        return values;
    }
}
