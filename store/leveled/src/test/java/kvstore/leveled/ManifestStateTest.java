package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import kvstore.WriteBatch;
import kvstore.codec.OperationCursor;
import kvstore.internal.WriteBatchInternal;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestStateTest {
    private static final ManifestState STATE = ManifestState.EMPTY
            .with(List.of(entry(3, 0), entry(4, 2)), List.of())
            .withNextLog(5)
            .withLastOperation(99);

    @Test
    void stateRoundTripsThroughItsChanges() {
        WriteBatch all = STATE.changesSince(ManifestState.EMPTY);

        assertThat(ManifestState.EMPTY.after(cursor(all))).contains(STATE);
    }

    @Test
    void anEditAddsRemovesAndMovesTables() {
        ManifestState next = STATE.with(List.of(entry(4, 3), entry(7, 0)), List.of(3L));

        assertThat(STATE.after(cursor(next.changesSince(STATE)))).contains(next);
    }

    @Test
    void editKeepsUnmentionedState() {
        assertThat(STATE.after(cursor(new WriteBatch().put(bytes("next-log"), bytes("6")))))
                .contains(STATE.withNextLog(6));
        assertThat(STATE.after(cursor(new WriteBatch().put(bytes("last-operation"), bytes("100")))))
                .contains(STATE.withLastOperation(100));
        assertThat(STATE.after(cursor(new WriteBatch().delete(bytes("table/4")))))
                .contains(STATE.with(List.of(), List.of(4L)));
    }

    @Test
    void puttingLogNoneRecordsThatThereIsNoLog() {
        assertThat(STATE.after(cursor(new WriteBatch().put(bytes("log"), bytes("none")))))
                .contains(STATE.withLog(false));
    }

    @Test
    void deletingTheLogKeyRecordsThatThereIsALogAgain() {
        assertThat(STATE.withLog(false).after(cursor(new WriteBatch().delete(bytes("log")))))
                .contains(STATE);
    }

    @Test
    void editOfOtherKeysKeepsTheAbsenceOfALog() {
        ManifestState withoutLog = STATE.withLog(false);

        assertThat(withoutLog.after(cursor(new WriteBatch().put(bytes("next-log"), bytes("6")))))
                .contains(withoutLog.withNextLog(6));
    }

    @Test
    void replayingEditsYieldsTheLastState() {
        long seed = Setting.seed();
        Random random = new Random(seed);
        ManifestState written = ManifestState.EMPTY;
        ManifestState read = ManifestState.EMPTY;
        for (int i = 0; i < 200; i++) {
            ManifestState next = written.with(
                            List.of(entry(random.nextInt(20), random.nextInt(7))),
                            List.of((long) random.nextInt(20), (long) random.nextInt(20)))
                    .withNextLog(random.nextInt(5))
                    .withLastOperation(random.nextInt(5));
            read = read.after(cursor(next.changesSince(written))).orElseThrow();
            written = next;

            assertThat(read).as("after edit %d, seed %d", i, seed).isEqualTo(written);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "table/1, level x",
        "table/01, level 1 age 1 size 1 checksum 0x00000000",
        "next-log, -1",
        "next-log, 05",
        "last-operation, many",
        "last-operation, -1",
        "log, some",
        "another-key, 1"
    })
    void invalidRecordYieldsNoState(String key, String value) {
        assertThat(STATE.after(cursor(new WriteBatch().put(bytes(key), bytes(value)))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"next-log", "last-operation", "another-key"})
    void onlyTablesCanBeDeleted(String key) {
        assertThat(STATE.after(cursor(new WriteBatch().delete(bytes(key))))).isEmpty();
    }

    @Test
    void truncatedChangesYieldNoState() {
        WriteBatch changes =
                new WriteBatch().put(bytes("next-log"), bytes("6")).put(bytes("last-operation"), bytes("7"));
        byte[] operations = WriteBatchInternal.operations(changes).array();

        assertThat(STATE.after(new OperationCursor()
                        .reset(
                                operations,
                                0,
                                WriteBatchInternal.operations(changes).byteSize())))
                .contains(STATE.withNextLog(6).withLastOperation(7));
        assertThat(STATE.after(new OperationCursor()
                        .reset(
                                operations,
                                0,
                                WriteBatchInternal.operations(changes).byteSize() - 1)))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#largeOffsets")
    void largeNumbersAreReadBack(long number) {
        ManifestState state = STATE.with(List.of(entry(number, 1)), List.of())
                .withNextLog(number + 1)
                .withLastOperation(number);

        assertThat(STATE.after(cursor(state.changesSince(STATE)))).contains(state);
    }

    private static ManifestEntry entry(long number, int level) {
        return new ManifestEntry(number, level, number, 1000 + number, 7);
    }

    private static OperationCursor cursor(WriteBatch batch) {
        return new OperationCursor().reset(WriteBatchInternal.operations(batch));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
