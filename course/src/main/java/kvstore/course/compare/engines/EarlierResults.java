package kvstore.course.compare.engines;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.report.Json;
import kvstore.course.compare.engines.ComparisonResult.Entrant;

/** The results of {@code --baseline}, under names that begin with {@link Entrant#EARLIER}. */
public final class EarlierResults {
    private final ComparisonResult earlier;

    private EarlierResults(ComparisonResult earlier) {
        this.earlier = earlier;
    }

    /**
     * Reads the JSON of an earlier comparison, and keeps the results of today's contenders.
     *
     * @throws IllegalArgumentException if the two comparisons cannot be compared
     */
    public static EarlierResults read(Path file, LoadSettings load, List<Contender> contenders) throws IOException {
        ComparisonResult all = parse(file);
        if (!withoutNames(all.load()).equals(withoutNames(load))) {
            throw new IllegalArgumentException(
                    file + " has another workload or other data; repeat the options of its command: " + all.command());
        }
        if (!all.correct()) {
            throw new IllegalArgumentException(file + " is from a comparison with wrong results");
        }
        List<String> names = contenders.stream()
                .map(Contender::name)
                .filter(all.names()::contains)
                .toList();
        if (names.isEmpty()) {
            throw new IllegalArgumentException(
                    file + " has none of these contenders, only " + String.join(", ", all.names()));
        }
        return new EarlierResults(renamed(all, names));
    }

    /** Works on the JSON, because every part of the results refers to its contender by name. */
    private static ComparisonResult renamed(ComparisonResult all, List<String> names) {
        JsonObject json = JsonParser.parseString(Json.write(all)).getAsJsonObject();
        Map.of("contenders", "name", "done", "contender", "counts", "contender").forEach((list, field) -> {
            for (JsonElement element : json.getAsJsonArray(list)) {
                String name = element.getAsJsonObject().get(field).getAsString();
                element.getAsJsonObject().addProperty(field, names.contains(name) ? Entrant.EARLIER + name : name);
            }
        });
        for (String map : List.of("storedMegabytes", "wrongInWarmUp")) {
            JsonObject byName = json.getAsJsonObject(map);
            names.stream().filter(byName::has).forEach(name -> byName.add(Entrant.EARLIER + name, byName.remove(name)));
        }
        return Json.read(json.toString(), ComparisonResult.class);
    }

    private static ComparisonResult parse(Path file) throws IOException {
        Files.size(file); // a missing file gets the usual message
        try {
            return Json.read(file, ComparisonResult.class);
        } catch (IOException | RuntimeException e) { // Gson wraps the exception of a record's constructor
            throw new IllegalArgumentException(
                    "--baseline takes a file that --json of this release has written for engines, and " + file
                            + " is none",
                    e);
        }
    }

    /** The user's data counts by its content, wherever the file is. */
    private static LoadSettings withoutNames(LoadSettings load) {
        return new LoadSettings(
                load.workloads(),
                load.entries(),
                load.valueBytes(),
                load.threads(),
                load.compressiblePercent(),
                load.keys(),
                load.seed(),
                load.sizes(),
                load.probes(),
                load.from().stream()
                        .map(source -> new OwnData.Source("", source.checksum()))
                        .toList());
    }

    /** Returns whether the earlier times are from another kind of machine, disk or Java. */
    public boolean isOfAnotherMachine(ComparisonResult now) {
        return !setUp(earlier.machine()).equals(setUp(now.machine()));
    }

    private static List<Object> setUp(MachineInfo machine) {
        return List.of(machine.processor(), machine.cores(), machine.fileSystem(), machine.java());
    }

    /** Returns today's results, with the earlier ones before those of the same contender. */
    public ComparisonResult beside(ComparisonResult now) {
        return new ComparisonResult(
                now.command(),
                now.load(),
                now.machine(),
                now.javaOptions(),
                now.contenders().stream()
                        .flatMap(entrant -> Stream.concat(
                                earlier.contenders().stream()
                                        .filter(before -> before.name().equals(Entrant.EARLIER + entrant.name())),
                                Stream.of(entrant)))
                        .toList(),
                now.runs(),
                Stream.concat(
                                now.done().stream(),
                                earlier.done().stream()
                                        .filter(run -> !now.done().isEmpty() && isEarlier(run.contender())))
                        .toList(),
                now.failures(),
                Stream.concat(
                                now.counts().stream(),
                                earlier.counts().stream().filter(counts -> isEarlier(counts.contender())))
                        .toList(),
                merged(now.storedMegabytes(), earlier.storedMegabytes()),
                merged(now.wrongInWarmUp(), earlier.wrongInWarmUp()),
                now.otherLoad());
    }

    private static boolean isEarlier(String name) {
        return name.startsWith(Entrant.EARLIER);
    }

    private static <V> Map<String, V> merged(Map<String, V> now, Map<String, V> before) {
        Map<String, V> merged = new TreeMap<>(before);
        merged.keySet().removeIf(name -> !isEarlier(name));
        merged.putAll(now);
        return merged;
    }
}
