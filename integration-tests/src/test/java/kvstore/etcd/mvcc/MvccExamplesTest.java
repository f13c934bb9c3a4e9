package kvstore.etcd.mvcc;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static kvstore.docs.WorkedExample.invoke;
import static kvstore.simple.check.Fixtures.DATA;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.docs.WorkedExample;
import kvstore.etcd.v1.KeyChange;
import kvstore.etcd.v1.KeyVersion;
import kvstore.etcd.v3.Compare;
import kvstore.etcd.v3.Compare.CompareResult;
import kvstore.etcd.v3.Compare.CompareTarget;
import kvstore.etcd.v3.Event;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the worked examples of week 12's deeper track, which all use one history. */
class MvccExamplesTest {
    private static final List<String> REQUESTS =
            List.of("put fruit fig", "put fruit plum", "put nut pecan", "delete fruit", "put fruit kiwi");

    @AutoClose
    private final KeyValueStore store =
            StorageEngine.named("map").open(DATA, StoreOptions.defaults().withDisk(new SimulatedDisk()));

    private final MvccKeys keys = new MvccKeys(store, Budget.UNLIMITED);

    /** The change of each of the requests. */
    private final List<KeyChange> changes = new ArrayList<>();

    MvccExamplesTest() throws IOException {
        for (String request : REQUESTS) {
            applyAsOneRevision(request);
            changes.add(keys.change(keys.head(copyFromUtf8(request.split(" ", -1)[1]))));
        }
    }

    @Test
    void requestsHaveTheShownNumbers() throws IOException {
        WorkedExample example = WorkedExample.of("put");
        for (int i = 0; i < REQUESTS.size(); i++) {
            KeyVersion current = changes.get(i).getCurrent();
            example.hasRow(
                    current.getModRevision(),
                    REQUESTS.get(i),
                    numbers(changes.get(i).getPrevious()),
                    numbers(current));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {6, 5, 4, 1})
    void pastReadFindsTheShownVersion(long revision) throws IOException {
        KeyVersion version = keys.versionAt(keys.head(copyFromUtf8("fruit")), revision);

        String seen = MvccKeys.isLive(version) ? keys.value(version).toStringUtf8() : "no key";
        WorkedExample.of("version-at").hasRow(revision, numbers(version), seen);
    }

    @ParameterizedTest
    @CsvSource({
        "fruit, '', MOD, EQUAL, 6",
        "fruit, '', MOD, EQUAL, 3",
        "a, z, VERSION, EQUAL, 1",
        "a, z, MOD, GREATER, 4",
        "lime, '', CREATE, EQUAL, 0",
        "lime, '', VALUE, NOT_EQUAL, fig"
    })
    void comparisonHasTheShownResult(String key, String end, CompareTarget target, CompareResult result, String operand)
            throws IOException {
        Compare.Builder compare = Compare.newBuilder()
                .setKey(copyFromUtf8(key))
                .setRangeEnd(copyFromUtf8(end))
                .setTarget(target)
                .setResult(result);
        switch (target) {
            case MOD -> compare.setModRevision(Long.parseLong(operand));
            case VERSION -> compare.setVersion(Long.parseLong(operand));
            case CREATE -> compare.setCreateRevision(Long.parseLong(operand));
            default -> compare.setValue(copyFromUtf8(operand));
        }

        boolean holds = Comparison.holds(keys, compare.build());

        String span = key + " | " + end;
        WorkedExample.of("compare").hasRow(span.strip(), target + " " + result + " " + operand, holds);
    }

    @Test
    void watchReceivesTheShownEvents() throws IOException {
        applyAsOneRevision("put nut almond", "delete nut");

        StringBuilder rows = new StringBuilder();
        for (Event event : History.read(keys, KeySpan.ALL, 3, true).events()) {
            ByteString value = event.getKv().getValue();
            rows.append(" | %s | %s | %s | %s | %s |"
                    .formatted(
                            event.getKv().getModRevision(),
                            event.getType(),
                            event.getKv().getKey().toStringUtf8(),
                            value.isEmpty() ? "empty" : value.toStringUtf8(),
                            event.hasPrevKv() ? event.getPrevKv().getValue().toStringUtf8() : "none"));
        }

        WorkedExample.of("events").contains("---|" + rows + "  ");
    }

    @Test
    void collectionLeavesTheShownRecords() throws Exception {
        WorkedExample example = WorkedExample.of("collect");
        for (int i = 0; i < REQUESTS.size() - 1; i++) {
            invoke(new GarbageCollector(keys), "collect", changes.get(i));

            example.hasRow(changes.get(i).getCurrent().getModRevision() + ": " + REQUESTS.get(i), revisions(), heads());
        }
    }

    private void applyAsOneRevision(String... requests) throws IOException {
        RevisionWriter writer = new RevisionWriter(keys);
        for (String request : requests) {
            String[] words = request.split(" ", -1);
            ByteString key = copyFromUtf8(words[1]);
            if (words[0].equals("put")) {
                writer.put(key, copyFromUtf8(words[2]), 0, keys.head(key));
            } else {
                writer.delete(key, keys.head(key));
            }
        }
        writer.commit();
    }

    private List<Long> revisions() throws IOException {
        List<Long> revisions = new ArrayList<>();
        for (KeyChange change : changes) {
            if (keys.records().get(StoredKeys.change(change.getCurrent())) != null) {
                revisions.add(change.getCurrent().getModRevision());
            }
        }
        return revisions;
    }

    private List<String> heads() throws IOException {
        List<String> heads = new ArrayList<>();
        for (String key : List.of("fruit", "nut")) {
            if (keys.head(copyFromUtf8(key)).getModRevision() > 0) {
                heads.add(key);
            }
        }
        return heads;
    }

    private static String numbers(KeyVersion version) {
        return "(" + version.getCreateRevision() + ", " + version.getModRevision() + ", " + version.getVersion() + ")";
    }
}
