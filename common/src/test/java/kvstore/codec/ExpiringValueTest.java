package kvstore.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExpiringValueTest {
    private static final byte[] KEY = {1};
    private static final byte[] VALUE = {2, 3};

    private final Operations operations = new Operations();

    @Test
    void encodingIsMarkerThenDeadlineThenValue() {
        operations.putExpiring(KEY, VALUE, 0x0102030405060708L);

        byte[] stored = stored();
        assertThat(stored).hasSize(ExpiringValue.HEADER_BYTES + VALUE.length).endsWith(VALUE);
        assertThat(Arrays.copyOf(stored, ExpiringValue.HEADER_BYTES))
                .asHexString()
                .isEqualTo("AC31B1CB29DEEB2740415597A0B884AA0807060504030201");
        assertThat(ExpiringValue.is(stored, 0, stored.length)).isTrue();
        assertThat(ExpiringValue.deadline(stored, 0)).isEqualTo(0x0102030405060708L);
    }

    @Test
    void partialMarkerIsNotATtlHeader() {
        operations.putExpiring(KEY, VALUE, 1);
        byte[] stored = stored();

        for (int changed = 0; changed < 16; changed++) {
            byte[] other = stored.clone();
            other[changed]++;
            assertThat(ExpiringValue.is(other, 0, other.length))
                    .as("byte %d", changed)
                    .isFalse();
        }
        assertThat(ExpiringValue.is(stored, 0, ExpiringValue.HEADER_BYTES - 1)).isFalse();
    }

    @Test
    void ttlRestartsWithEachWrite() {
        operations.putExpiring(KEY, VALUE, -50);
        operations.putExpiring(KEY, VALUE, 2000);

        for (long now : List.of(1000L, 5000L)) {
            assertThat(operations.countFrom(now)).isTrue();
            assertThat(deadlines()).containsExactly(now + 50, 2000L);
            operations.countAnew();
        }
        assertThat(deadlines()).containsExactly(-50L, 2000L);
    }

    @Test
    void ttlIsNotConvertedToADeadlineTwice() {
        operations.putExpiring(KEY, VALUE, -50);
        assertThat(operations.countFrom(1000)).isTrue();

        assertThat(operations.countFrom(3000)).isFalse();

        assertThat(deadlines()).containsExactly(1050L);
    }

    @Test
    void putStoredKeepsTheTtlHeader() {
        Operations copy = new Operations();
        operations.putExpiring(KEY, VALUE, -50);

        copy.putStored(KEY, stored());
        copy.putStored(KEY, VALUE);

        assertThat(copy.isExpiring()).isTrue();
        assertThat(copy.countFrom(1000)).isTrue();
        OperationCursor cursor = new OperationCursor().reset(copy);
        assertThat(cursor.next()).isTrue();
        assertThat(ExpiringValue.deadline(cursor.value(), 0)).isEqualTo(1050);
        assertThat(cursor.next()).isTrue();
        assertThat(cursor.value()).isEqualTo(VALUE);
    }

    @Test
    void clearResetsTheExpiringFlag() {
        operations.putExpiring(KEY, VALUE, -50);
        operations.clear();
        operations.put(KEY, VALUE);

        assertThat(operations.isExpiring()).isFalse();
        assertThat(operations.countFrom(1000)).isFalse();
    }

    private byte[] stored() {
        OperationCursor cursor = new OperationCursor().reset(operations);
        assertThat(cursor.next()).isTrue();
        return cursor.value();
    }

    private List<Long> deadlines() {
        List<Long> deadlines = new ArrayList<>();
        OperationCursor cursor = new OperationCursor().reset(operations);
        while (cursor.next()) {
            deadlines.add(ExpiringValue.deadline(cursor.value(), 0));
        }
        return deadlines;
    }
}
