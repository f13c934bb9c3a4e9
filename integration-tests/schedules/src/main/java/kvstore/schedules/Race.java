package kvstore.schedules;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kvstore.lab.bugs.Bug;
import kvstore.lab.bugs.Mutation;
import kvstore.lab.bugs.SourceChange;
import kvstore.threads.PlantedRace;
import org.jspecify.annotations.Nullable;

/**
 * A planted race that a scenario must find: either changes to the sources, or a faulty wrapper around the store.
 *
 * @param symptom a regular expression that the failure must contain, because any broken build fails somehow
 */
record Race(
        String name,
        Scenario scenario,
        String symptom,
        List<SourceChange> changes,
        @Nullable PlantedRace wrapper) implements Mutation {
    private static final String LSM = "store/lsm/src/main/java/kvstore/lsm/";
    private static final String MAP = "store/wal/src/main/java/kvstore/map/";
    private static final String NET = "store/server/src/main/java/kvstore/net/";

    /** The names of all races, for the help. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return all().stream().map(Race::name).iterator();
        }
    }

    static List<Race> all() {
        SourceChange staleView = new SourceChange(LSM + "LsmReadPoint.java", "&& view == views.peek()", "");
        List<Race> races = new ArrayList<>(List.of(
                changed("lost-update", Scenario.TRANSACTIONS, staleView),
                changed("hidden-key", Scenario.QUEUE, staleView),
                changed(
                        "renewal-missed-by-lsm-get",
                        Scenario.TTL,
                        new SourceChange(LSM + "LsmStore.java", "return snapshot.find(key);", "return null;")),
                changed(
                        "renewal-missed-by-map-get",
                        Scenario.TTL,
                        new SourceChange(MAP + "MapStore.java", "return snapshot.find(key);", "return null;")),
                changed(
                        "renewal-missed-by-lsm-scan",
                        Scenario.TTL,
                        new SourceChange(LSM + "LsmReadPoint.java", "time.isSameAs(earlier)", "true")),
                changed(
                        "renewal-missed-by-map-scan",
                        Scenario.TTL,
                        new SourceChange(MAP + "MapReadPoint.java", "time.isSameAs(earlier)", "true")),
                changed(
                        "run-ignores-write-in-flight",
                        Scenario.QUEUE,
                        new SourceChange(LSM + "DeletedRuns.java", "new Version(assigned, 0)", "reader")),
                changed(
                        "server-misses-conflict",
                        Scenario.SERVER,
                        new SourceChange(NET + "store/ServedChanges.java", "commits.written(group::sortedKeys);", "")),
                changed(
                                "watch-misses-wake-up",
                                Scenario.WATCH,
                                new SourceChange(
                                        NET + "watches/Watches.java",
                                        "Callbacks.whenDone(next,",
                                        "Callbacks.whenDone(entries.next(),"))
                        .seenAs("the watch missed an event"),
                bug("validation-skipped", Scenario.TRANSACTIONS),
                bug("conflict-within-group-missed", Scenario.TRANSACTIONS),
                bug("conflict-during-fsync-missed", Scenario.TRANSACTIONS),
                bug("batch-visible-in-parts", Scenario.READS),
                bug("scan-not-bound-to-its-moment", Scenario.READS),
                bug("memtables-oldest-first", Scenario.READS).seenAs(Trial.NOT_LINEARIZABLE + "|a call failed"),
                bug("memtable-freed-too-early", Scenario.READS).seenAs(Trial.NOT_LINEARIZABLE + "|a call failed"),
                bug("merged-table-removed-under-its-readers", Scenario.RANGES).seenAs("a call failed")));
        for (PlantedRace race : PlantedRace.values()) {
            String name = race.name().toLowerCase(Locale.ROOT).replace('_', '-');
            races.add(new Race(name, Scenario.READS, Trial.NOT_LINEARIZABLE, List.of(), race));
        }
        return races;
    }

    static Optional<Race> named(String name) {
        return all().stream().filter(race -> race.name().equals(name)).findFirst();
    }

    private static Race changed(String name, Scenario scenario, SourceChange... changes) {
        return new Race(name, scenario, Trial.NOT_LINEARIZABLE, List.of(changes), null);
    }

    /** Returns a planted bug of the crash laboratory. */
    private static Race bug(String name, Scenario scenario) {
        return changed(name, scenario, Bug.named(name).changes().toArray(SourceChange[]::new));
    }

    private Race seenAs(String other) {
        return new Race(name, scenario, other, changes, wrapper);
    }
}
