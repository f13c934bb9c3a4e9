package kvstore.sstable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;
import kvstore.Limits;
import kvstore.codec.LittleEndian;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class DataEntryTest {
    /** The data block of the worked example of docs/formats/sstable.md. */
    private static final byte[] BLOCK =
            bytes("05000000 6170706c65 03000000 726564" + "03000000 666967 ffffffff" + "04000000 706c756d 00000000");

    private final DataEntry entry = new DataEntry();

    @Test
    void readsTheEntriesOfTheWorkedExample() {
        assertThat(entry.parse(BLOCK, 0, BLOCK.length, BLOCK.length)).isEqualTo(16);
        assertThat(key(BLOCK)).isEqualTo("apple");
        assertThat(new String(BLOCK, entry.valueOffset(), entry.valueLength(), UTF_8))
                .isEqualTo("red");
        assertThat(entry.isTombstone()).isFalse();

        assertThat(entry.parse(BLOCK, 16, BLOCK.length - 16, BLOCK.length - 16)).isEqualTo(11);
        assertThat(key(BLOCK)).isEqualTo("fig");
        assertThat(entry.isTombstone()).isTrue();
        assertThat(entry.valueLength()).isZero();

        assertThat(entry.parse(BLOCK, 27, BLOCK.length - 27, BLOCK.length - 27)).isEqualTo(12);
        assertThat(key(BLOCK)).isEqualTo("plum");
        assertThat(entry.isTombstone()).isFalse();
        assertThat(entry.valueLength()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 4, 8, 9, 12, 13, 15})
    void partialEntryReturnsTheNumberOfBytesNeeded(int available) {
        int asked = entry.parse(BLOCK, 0, available, BLOCK.length);
        assertThat(asked).isGreaterThan(available);
        while (asked < 16) {
            int more = entry.parse(BLOCK, 0, asked, BLOCK.length);
            assertThat(more).isGreaterThan(asked);
            asked = more;
        }

        assertThat(asked).isEqualTo(16);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "00000000 61 01000000 61", // keys are at least one byte long
                "ffffffff 61 01000000 61",
                "01000100 61 01000000 61", // and at most 64 KiB
                "03000000 61 01000000 61", // the declared lengths do not fit
                "01000000 61 feffffff 61",
                "01000000 61 02000000 61",
                "01000000 61 01000004 61",
                "01000000 61 0100"
            })
    void rejectsAnInvalidLength(String hex) {
        byte[] bytes = bytes(hex);

        assertThat(entry.parse(bytes, 0, bytes.length, bytes.length)).isEqualTo(DataEntry.MALFORMED);
    }

    @Test
    void rejectsAValueOverTheSizeLimit() {
        byte[] largest = bytes("01000000 61 00000004");
        byte[] larger = bytes("01000000 61 01000004");

        assertThat(entry.parse(largest, 0, largest.length, Long.MAX_VALUE)).isEqualTo(9 + (64 << 20));
        assertThat(entry.parse(larger, 0, larger.length, Long.MAX_VALUE)).isEqualTo(DataEntry.MALFORMED);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, Limits.MAX_KEY_BYTES + 1})
    void rejectsAKeyLengthOutsideTheLimitsEvenIfTheEntryFits(int keyLength) {
        byte[] bytes = new byte[keyLength + 100];
        LittleEndian.putInt(bytes, 0, keyLength);

        assertThat(entry.parse(bytes, 0, bytes.length, bytes.length)).isEqualTo(DataEntry.MALFORMED);
    }

    @Test
    void rejectsARangeShorterThanAnyEntry() {
        for (int room = 0; room < 9; room++) {
            assertThat(entry.parse(BLOCK, 0, Math.min(room, 3), room))
                    .as("room %d", room)
                    .isEqualTo(DataEntry.MALFORMED);
        }
    }

    @Test
    void doesNotReadPastTheLimit() {
        for (int available = 0; available < 16; available++) {
            byte[] other = BLOCK.clone();
            Arrays.fill(other, available, other.length, (byte) 0x55);

            int size = entry.parse(other, 0, available, BLOCK.length);

            assertThat(size).as("%d bytes may be read", available).isBetween(available < 13 ? available + 1 : 16, 16);
            int bound = available < 4 ? 9 : available < 13 ? 13 : 16;
            assertThat(size).isEqualTo(bound);
        }
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#largeOffsets")
    void parsesBinaryEntriesFarFromTheEndOfTheFile(long room) {
        TestData.entries().forEach((key, value) -> {
            byte[] bytes = ByteBuffer.allocate(8 + key.length + value.length)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putInt(key.length)
                    .put(key)
                    .putInt(value.length)
                    .put(value)
                    .array();

            assertThat(entry.parse(bytes, 0, bytes.length, room)).isEqualTo(bytes.length);
            assertThat(Arrays.copyOfRange(bytes, entry.valueOffset(), bytes.length))
                    .isEqualTo(value);
        });
    }

    private String key(byte[] bytes) {
        return new String(bytes, entry.keyOffset(), entry.keyLength(), UTF_8);
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }
}
