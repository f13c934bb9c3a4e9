package kvstore.simple.versions;

import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.versions.Histories.NO_LIMIT;
import static kvstore.simple.versions.Histories.changes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.KeyRange;
import kvstore.repeat.TestData;
import kvstore.simple.KeyValue;
import org.junit.jupiter.api.Test;

class SimplePastReadsTest {
    private final TestEngine engine = new TestEngine();
    private final Versions versions = new Versions(engine.namespace());
    private long revision;

    @Test
    void getReturnsTheNewestVersionUpToItsRevision() throws IOException {
        add("a=1", "b=2", "a=3", "b=4");

        assertThat(versions.get(bytes("a"), 1)).isEqualTo(bytes("1"));
        assertThat(versions.get(bytes("a"), 2)).isEqualTo(bytes("1"));
        assertThat(versions.get(bytes("a"), 3)).isEqualTo(bytes("3"));
        assertThat(versions.get(bytes("a"), 4)).isEqualTo(bytes("3"));
    }

    @Test
    void absentKeyDoesNotGetTheValueOfTheNextKey() throws IOException {
        add("ab=1", "a=2");

        assertThat(versions.get(bytes("a"), 1)).isNull();
        assertThat(versions.get(bytes("aa"), 2)).isNull();
        assertThat(versions.get(bytes("z"), 2)).isNull();
    }

    @Test
    void deletionHidesTheKeyOnlyUntilItsNextPut() throws IOException {
        add("a=1", "a", "a=3");

        assertThat(versions.get(bytes("a"), 1)).isEqualTo(bytes("1"));
        assertThat(versions.get(bytes("a"), 2)).isNull();
        assertThat(versions.get(bytes("a"), 3)).isEqualTo(bytes("3"));
    }

    @Test
    void noValueIsMistakenForADeletion() throws IOException {
        add("a= b=\0 c=\1");

        assertThat(versions.get(bytes("a"), 1)).isEmpty();
        assertThat(versions.range(KeyRange.all(), 1, NO_LIMIT)).isEqualTo(changes("a= b=\0 c=\1"));
    }

    @Test
    void rangeHasEachKeyOnceAsOfItsRevision() throws IOException {
        add("a=1 b=1", "b=2", "a=3 c=3", "b=4");

        assertThat(versions.range(KeyRange.all(), 0, NO_LIMIT)).isEmpty();
        assertThat(versions.range(KeyRange.all(), 2, NO_LIMIT)).isEqualTo(changes("a=1 b=2"));
        assertThat(versions.range(KeyRange.all(), 4, NO_LIMIT)).isEqualTo(changes("a=3 b=4 c=3"));
    }

    @Test
    void rangeOmitsADeletedKeyAndItsOlderVersions() throws IOException {
        add("a=1 b=1 c=1", "b");

        assertThat(versions.range(KeyRange.all(), 1, NO_LIMIT)).isEqualTo(changes("a=1 b=1 c=1"));
        assertThat(versions.range(KeyRange.all(), 2, NO_LIMIT)).isEqualTo(changes("a=1 c=1"));
    }

    @Test
    void rangeIncludesItsLowerBoundButNotItsUpperBound() throws IOException {
        add("a=1 b=1 ba=1 c=1 ca=1", "b=2");

        assertThat(versions.range(KeyRange.of(bytes("b"), bytes("c")), 2, NO_LIMIT))
                .isEqualTo(changes("b=2 ba=1"));
    }

    @Test
    void limitCountsOnlyVisiblePairs() throws IOException {
        add("a=1 b=1 c=1 d=1", "a b=2", "aa=3");

        assertThat(versions.range(KeyRange.all(), 2, 2)).isEqualTo(changes("b=2 c=1"));
    }

    @Test
    void binaryPairsSurviveARestart() throws IOException {
        List<KeyValue> pairs = new ArrayList<>(changes("=empty"));
        TestData.entries().forEach((key, value) -> pairs.add(new KeyValue(key, value)));
        engine.store.write(pairs.stream().map(pair -> versions.add(pair, 1)).toList());

        Versions restarted = new Versions(engine.restarted().namespace());

        assertThat(restarted.range(KeyRange.all(), 1, NO_LIMIT)).isEqualTo(pairs);
        for (KeyValue pair : pairs) {
            assertThat(new KeyValue(pair.key(), restarted.get(pair.key(), 1))).isEqualTo(pair);
        }
    }

    @Test
    void getSeeksItsVersionInALongHistory() throws IOException {
        for (int i = 1; i <= 200; i++) {
            add("a=" + i);
        }
        engine.entriesScanned = 0;

        assertThat(versions.get(bytes("a"), 100)).isEqualTo(bytes("100"));
        assertThat(engine.entriesScanned).as("entries scanned").isLessThan(20);
    }

    @Test
    void rangeStopsAtItsUpperBoundAndAtItsLimit() throws IOException {
        for (int i = 100; i < 300; i++) {
            add(i + "=x");
        }
        engine.entriesScanned = 0;

        assertThat(versions.range(KeyRange.only(bytes("200")), 200, NO_LIMIT)).isEqualTo(changes("200=x"));
        assertThat(versions.range(KeyRange.all(), 200, 1)).isEqualTo(changes("100=x"));
        assertThat(engine.entriesScanned).as("entries scanned").isLessThan(20);
    }

    private void add(String... revisions) throws IOException {
        for (String text : revisions) {
            revision++;
            engine.store.write(changes(text).stream()
                    .map(change -> versions.add(change, revision))
                    .toList());
        }
    }
}
