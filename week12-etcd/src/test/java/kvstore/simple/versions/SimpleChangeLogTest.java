package kvstore.simple.versions;

import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.versions.Histories.NO_LIMIT;
import static kvstore.simple.versions.Histories.changes;
import static kvstore.simple.versions.Histories.revision;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import kvstore.repeat.TestData;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import org.junit.jupiter.api.Test;

class SimpleChangeLogTest {
    private final TestEngine engine = new TestEngine();
    private final ChangeLog log = new ChangeLog(engine.namespace());

    @Test
    void revisionsAfterTheGivenOneAreReadInOrder() throws IOException {
        add(revision(1, "z=1"), revision(2, "m=2"), revision(3, "a=3"));

        assertThat(log.read(0, NO_LIMIT)).containsExactly(revision(1, "z=1"), revision(2, "m=2"), revision(3, "a=3"));
        assertThat(log.read(2, NO_LIMIT)).containsExactly(revision(3, "a=3"));
        assertThat(log.read(3, NO_LIMIT)).isEmpty();
    }

    @Test
    void numbersOfAnySizeKeepTheirOrder() throws IOException {
        List<Long> numbers = List.of(2L, 10L, 127L, 128L, 255L, 256L, 65_536L, 1L << 31, 1L << 32, 1L << 62);
        for (long number : numbers) {
            add(revision(number, "a=1"));
        }

        assertThat(log.read(0, NO_LIMIT)).map(Revision::number).isEqualTo(numbers);
    }

    @Test
    void deletionDiffersFromEveryValue() throws IOException {
        Revision revision = revision(1, "a b= c=\0 d=\1");
        add(revision);

        assertThat(log.read(0, NO_LIMIT)).containsExactly(revision);
    }

    @Test
    void binaryChangesOfALargeRevisionSurviveARestart() throws IOException {
        List<KeyValue> changes = new ArrayList<>(changes("=empty"));
        TestData.entries().forEach((key, value) -> changes.add(new KeyValue(key, value)));
        for (int i = 100; i < 400; i++) {
            changes.add(put("many/" + i, "1"));
        }
        changes.sort(Comparator.comparing(KeyValue::key, Bytes::compare));
        add(new Revision(1, changes));

        ChangeLog restarted = new ChangeLog(engine.restarted().namespace());

        assertThat(restarted.read(0, NO_LIMIT)).containsExactly(new Revision(1, changes));
    }

    @Test
    void limitCountsWholeRevisions() throws IOException {
        add(revision(1, "a=1 b=1 c=1"), revision(2, "a b"), revision(3, "c=3"));

        assertThat(log.read(0, 2)).containsExactly(revision(1, "a=1 b=1 c=1"), revision(2, "a b"));
    }

    @Test
    void removedRevisionLeavesNoEntryAndNoGapInTheRest() throws IOException {
        add(revision(3, "c=3"));
        int size = engine.size();
        add(revision(1, "a=1 b"), revision(2, "a=2"));

        engine.store.write(log.remove(revision(1, "a=1 b")));
        engine.store.write(log.remove(revision(2, "a=2")));

        assertThat(log.read(0, NO_LIMIT)).containsExactly(revision(3, "c=3"));
        assertThat(engine.size()).as("entries in the engine").isEqualTo(size);
    }

    @Test
    void readScansOnlyItsPage() throws IOException {
        for (int number = 1; number <= 200; number++) {
            add(revision(number, "a=1"));
        }
        engine.entriesScanned = 0;

        assertThat(log.read(100, 2)).map(Revision::number).containsExactly(101L, 102L);
        assertThat(engine.entriesScanned).as("entries scanned").isLessThan(20);
    }

    private void add(Revision... revisions) throws IOException {
        for (Revision revision : revisions) {
            engine.store.write(log.add(revision));
        }
    }
}
