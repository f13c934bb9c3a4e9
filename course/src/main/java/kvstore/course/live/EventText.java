package kvstore.course.live;

import java.util.Locale;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.Escaping;
import kvstore.watch.StoreEvent;

/** Formats each store event as one sentence. */
final class EventText {
    private EventText() {}

    static String of(StoreEvent event) {
        return switch (event) {
            case StoreEvent.MemtableFrozen frozen ->
                String.format(
                        Locale.ROOT,
                        "memtable of log %d frozen: %,d %s, %s",
                        frozen.log(),
                        frozen.versions(),
                        frozen.versions() == 1 ? "entry" : "entries",
                        ByteSize.rounded(frozen.bytes()));
            case StoreEvent.FlushBegun begun ->
                "flush of log " + begun.log() + " begins: " + ByteSize.rounded(begun.bytes());
            case StoreEvent.FlushEnded ended ->
                "flush of log " + ended.log() + " done: a table of " + ByteSize.rounded(ended.tableBytes()) + " in "
                        + millis(ended.nanos());
            case StoreEvent.WritersWaited waited -> "writers waited " + millis(waited.nanos()) + ": " + waited.reason();
            case StoreEvent.WorkGivenUp givenUp ->
                Escaping.visible("given up: " + givenUp.work() + ", because " + givenUp.why());
            case StoreEvent.CompactionBegun begun ->
                "compaction into level " + begun.level() + " begins: "
                        + tables(begun.tables().size()) + ", " + ByteSize.rounded(begun.bytes()) + " (" + begun.reason()
                        + ")";
            case StoreEvent.CompactionEnded ended ->
                "compaction into level " + ended.level() + " done: "
                        + tables(ended.tables().size()) + ", " + ByteSize.rounded(ended.bytes()) + " in "
                        + millis(ended.nanos());
            case StoreEvent.TablesMoved moved ->
                tables(moved.tables().size()) + " moved to level " + moved.level() + " (" + moved.reason() + ")";
            case StoreEvent.LogRewriteBegun begun ->
                "the log is written afresh: " + ByteSize.rounded(begun.bytes()) + ", mostly dead";
            case StoreEvent.LogRewriteEnded ended ->
                "new log: " + ByteSize.rounded(ended.bytes()) + " in " + millis(ended.nanos());
        };
    }

    private static String tables(int count) {
        return count == 1 ? "1 table" : count + " tables";
    }

    private static String millis(long nanos) {
        return String.format(Locale.ROOT, "%.1f ms", nanos / 1e6);
    }
}
