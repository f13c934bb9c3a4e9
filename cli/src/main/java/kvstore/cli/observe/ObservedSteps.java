package kvstore.cli.observe;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import kvstore.StoreStats;
import kvstore.directory.FileNames;
import kvstore.explain.Action;
import kvstore.explain.Explanation;
import kvstore.explain.Figure;
import kvstore.explain.Outcome;
import kvstore.explain.Place;
import kvstore.explain.Step;
import kvstore.explain.Step.Count;
import kvstore.files.DiskActivity;
import kvstore.files.DiskActivity.FileUse;
import kvstore.watch.StorePicture;

/** Explains an operation by its I/O: a step for each use of a file, and a last one for the remaining time. */
public final class ObservedSteps {
    /** The place of the last step. Searches of memtables, filters, indexes and caches are not visible at the disk. */
    public static final Place ENGINE = Place.of(Place.Kind.STORE, "engine");

    private final ObservedFiles files;
    private final StorePicture picture;
    private final StoreStats stats;

    ObservedSteps(ObservedFiles files, StorePicture picture, StoreStats stats) {
        this.files = files;
        this.picture = picture;
        this.stats = stats;
    }

    /** @param nanos the duration of the whole operation */
    Explanation of(DiskActivity activity, Action action, Outcome outcome, long nanos) {
        List<Step> steps = new ArrayList<>();
        activity.files().forEach(use -> addSteps(use, steps));
        long inMemory = nanos - steps.stream().mapToLong(Step::nanos).sum();
        String why = action == Action.APPLY ? "" : summary(activity, action, outcome);
        steps.add(new Step(ENGINE, action, outcome, why, List.of(), inMemory));
        return new Explanation(steps);
    }

    private void addSteps(FileUse use, List<Step> steps) {
        Place place = placeOf(files.nameOf(use.path()));
        String change = ObservedFiles.verb(use.change());
        if (use.bytesWritten() > 0) {
            steps.add(
                    step(place, Action.APPEND, use.writeNanos(), change, count(Figure.LOG_BYTES, use.bytesWritten())));
        }
        if (use.fsyncs() > 0) {
            steps.add(step(place, Action.FORCE, use.fsyncNanos(), "", count(Figure.FORCES, use.fsyncs())));
        }
        if (use.reads() > 0) {
            Count[] counts = {count(Figure.BLOCKS_READ, use.reads()), count(Figure.BYTES_READ, use.bytesRead())};
            steps.add(step(place, Action.BLOCK, use.readNanos(), use.bytesWritten() > 0 ? "" : change, counts));
        }
    }

    private static Step step(Place place, Action action, long nanos, String why, Count... counts) {
        return new Step(place, action, Outcome.DONE, why, List.of(counts), nanos);
    }

    private static Count count(Figure figure, long value) {
        return new Count(figure, value);
    }

    private Place placeOf(String name) {
        return picture.tables().stream()
                .filter(table -> table.name().equals(name))
                .map(table -> new Place(Place.Kind.TABLE, name, table.level()))
                .findFirst()
                .orElse(Place.of(name.equals(FileNames.LOG) ? Place.Kind.LOG : Place.Kind.STORE, name));
    }

    private String summary(DiskActivity activity, Action action, Outcome outcome) {
        int all = picture.tables().size();
        if (all == 0 && activity.filesRead() == 0) {
            return "read no file";
        }
        OptionalLong searched = stats.value("read_amplification");
        String read = String.format(
                Locale.ROOT,
                "read %,d of %,d %s%s",
                activity.filesRead(),
                all,
                searched.isPresent() ? "table" : "file",
                all == 1 ? "" : "s");
        if (outcome == Outcome.FOUND && activity.filesRead() == 0) {
            read += " (the value was in memory)";
        }
        return action == Action.SEARCH && searched.isPresent()
                ? read + String.format(Locale.ROOT, "; a get searches at most %,d", searched.getAsLong())
                : read;
    }
}
