package kvstore.course.live;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import kvstore.cli.terminal.ByteSize;
import kvstore.watch.StorePicture;
import kvstore.watch.StorePicture.TablePart;

/**
 * Derives flushes and compactions from successive pictures of a store that reports no events. A table that is flushed
 * and merged between two pictures is never seen. Not thread-safe.
 */
final class TableChanges {
    private final LiveEvents events;
    private List<TablePart> before;

    TableChanges(LiveEvents events, StorePicture first) {
        this.events = events;
        this.before = first.tables();
    }

    void update(StorePicture picture) {
        List<TablePart> added = without(picture.tables(), before);
        List<TablePart> removed = without(before, picture.tables());
        before = picture.tables();
        // Only a flush writes to level 0, or to an engine without levels.
        List<TablePart> flushed =
                added.stream().filter(table -> table.level() <= 0).toList();
        List<TablePart> merged = without(added, flushed);
        if (!merged.isEmpty() || !removed.isEmpty()) {
            events.add(
                    LiveEvents.COMPACTION,
                    "compaction: wrote " + describe(merged) + levels(merged) + ", and deleted " + describe(removed));
        }
        if (!flushed.isEmpty()) {
            events.add(LiveEvents.FLUSH, "flush: wrote " + describe(flushed));
        }
    }

    private static List<TablePart> without(List<TablePart> tables, List<TablePart> others) {
        Set<String> names = others.stream().map(TablePart::name).collect(Collectors.toSet());
        return tables.stream().filter(table -> !names.contains(table.name())).toList();
    }

    private static String describe(List<TablePart> tables) {
        if (tables.isEmpty()) {
            return "no table";
        }
        return (tables.size() == 1 ? tables.getFirst().name() : tables.size() + " tables") + " ("
                + ByteSize.rounded(tables.stream().mapToLong(TablePart::bytes).sum()) + ")";
    }

    private static String levels(List<TablePart> tables) {
        List<String> levels = tables.stream()
                .map(TablePart::level)
                .distinct()
                .sorted()
                .map(String::valueOf)
                .toList();
        return levels.isEmpty() ? "" : " to level " + String.join(" and ", levels);
    }
}
