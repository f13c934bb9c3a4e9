package kvstore.etcd.watch;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.History;
import kvstore.etcd.mvcc.Locations;
import kvstore.etcd.mvcc.MvccKeys;
import org.jspecify.annotations.Nullable;

/**
 * A read of a watch's next page from the stored history. It runs on a reader's thread, and does not change the watch.
 *
 * @param from the first revision that the watch has not delivered
 */
record Fetch(Watcher watcher, long from) {
    sealed interface Result {}

    /** @param rest where the events after the page are stored, if that is known */
    record Found(History.Page page, @Nullable Supplier<Locations> rest) implements Result {}

    /** The events must first be located by the {@link SharedScan}. */
    record NeedsScan() implements Result {}

    record Compacted(long revision) implements Result {}

    /** The page does not fit into the budget. */
    record Failed(EtcdException cause) implements Result {}

    /**
     * Reads the first watch of a batch, and then further ones until the events amount to one page. A page that ends within
     * a revision ends the batch. So does a failure, which is reported only for the first watch.
     */
    static List<Result> readSome(MvccKeys keys, List<Fetch> batch) throws IOException {
        List<Result> results = new ArrayList<>();
        long bytes = 0;
        for (Fetch fetch : batch) {
            Result result = fetch.read(keys);
            if (result instanceof Failed) {
                // The page may fit once the earlier ones have been sent.
                return results.isEmpty() ? List.of(result) : results;
            }
            results.add(result);
            if (result instanceof Found found) {
                bytes += found.page.bytes();
                if (bytes >= History.PAGE_BYTES || found.page.isSplit()) {
                    break;
                }
            } else if (result instanceof NeedsScan && fetch.watcher.span.isSingleKey()) {
                break; // several versions of the key were read, and they may be large
            }
        }
        return results;
    }

    private Result read(MvccKeys keys) throws IOException {
        if (watcher.needsStartCheck && from < keys.compactRevision()) {
            return new Compacted(keys.compactRevision());
        }
        try {
            Supplier<Locations> known = watcher.locations;
            Locations locations =
                    known == null ? History.locate(keys, watcher.span, from).orElse(null) : known.get();
            if (locations == null) {
                return new NeedsScan();
            }
            Locations.Position start = new Locations.Position(from, watcher.resumeIndex);
            History.Page page =
                    History.read(keys, watcher.span, locations, start, watcher.withPrevious, watcher.allowsFragments);
            Supplier<Locations> rest = known == null ? () -> locations : known;
            return new Found(page, page.through() < locations.through() ? rest : null);
        } catch (EtcdException e) {
            return e.is(EtcdError.COMPACTED) ? new Compacted(keys.compactRevision()) : new Failed(e);
        }
    }
}
