package kvstore.simple.versions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.docs.WorkedExample.entries;
import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.docs.WorkedExample;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import kvstore.simple.adapter.ManagedStore;
import kvstore.simple.leveled.SimpleLeveledFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Checks the worked examples of week 12's main path, which all use one history. */
class VersionsExamplesTest {
    private static final List<String> WRITES =
            List.of("fruit=fig", "nut=pecan, fruit=kiwi, fruit=plum", "none", "fruit deleted");

    @AutoClose
    private final ManagedStore engine =
            ManagedStore.open(new SimpleLeveledFactory(), DATA, new SimulatedDisk(), 1 << 20, Durability.SYNC);

    private final VersionedStore store = new VersionedStore(engine);
    private final ChangeLog log = new ChangeLog(new Namespace(engine, VersionedStore.LOG));
    private final List<Long> revisions = new ArrayList<>();

    VersionsExamplesTest() throws IOException {
        for (String write : WRITES) {
            revisions.add(store.write(write.equals("none") ? List.of() : entries(write)));
        }
    }

    @Test
    void logHasTheShownRevisions() throws IOException {
        WorkedExample example = WorkedExample.of("simple-change-log");
        for (Revision revision : log.read(0, 10)) {
            example.hasRow(revision.number(), revision.changes().toString().replaceAll("[\\[\\]]", ""));
        }
        example.contains("read(1, 1) returns " + log.read(1, 1) + ", and read(3, 1) returns " + log.read(3, 1));
    }

    @Test
    void keysSortInTheShownOrder() throws IOException {
        List<byte[]> keys = new ArrayList<>(
                List.of(encode("62", 300), encode("61ff", 7), encode("6100", 7), encode("61", 1), encode("61", 256)));

        keys.sort(Bytes::compare);

        WorkedExample example = WorkedExample.of("simple-version-key");
        for (int i = 0; i < keys.size(); i++) {
            byte[] key = VersionKey.keyOf(keys.get(i));
            example.hasRow(i + 1, WorkedExample.hex(key, 0, key.length), VersionKey.revisionOf(keys.get(i)));
        }
    }

    @Test
    void readsHaveTheShownResults() throws IOException {
        WorkedExample example = WorkedExample.of("simple-past-reads");
        for (long revision = 0; revision <= store.revision(); revision++) {
            byte[] value = store.get(bytes("fruit"), revision);
            example.hasRow(
                    revision,
                    value == null ? null : new String(value, UTF_8),
                    store.range(KeyRange.all(), revision, 10));
        }
    }

    @Test
    void writesGetTheShownRevisions() throws IOException {
        WorkedExample example = WorkedExample.of("simple-revisions");
        for (int i = 0; i < WRITES.size(); i++) {
            example.hasRow(WRITES.get(i), revisions.get(i));
        }
    }

    @Test
    void watchReturnsTheShownRevisions() throws IOException {
        WorkedExample example = WorkedExample.of("simple-watch");
        Watch watch = new Watch(store, KeyRange.prefix(bytes("nut")), 0);

        example.hasRow("poll(1)", watch.poll(1), watch.position());
        example.hasRow("poll(1)", watch.poll(1), watch.position());
    }

    @Test
    void compactionLeavesTheShownEntries() throws IOException {
        WorkedExample example = WorkedExample.of("simple-history");
        for (long revision = 1; revision <= store.revision(); revision++) {
            store.compact(revision);

            String versions = new Namespace(engine, VersionedStore.VERSIONS)
                    .scan(Bytes.EMPTY).toList().stream()
                            .map(entry -> new String(VersionKey.keyOf(entry.key()), UTF_8) + "@"
                                    + VersionKey.revisionOf(entry.key()))
                            .collect(Collectors.joining(", "));
            example.hasRow(
                    revision,
                    versions,
                    log.read(0, 10).stream().map(Revision::number).toList());
        }
    }

    private static byte[] encode(String hex, long revision) {
        return VersionKey.encode(HexFormat.of().parseHex(hex), revision);
    }
}
