package kvstore.net.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class EntryVersionsTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("Aa");

    /** A key with the same hash as {@code KEY}. */
    private static final ByteString OTHER = ByteString.copyFromUtf8("BB");

    private final EntryVersions versions = new EntryVersions(7, 1_000);

    @Test
    void eachChangeGivesALaterVersion() {
        assertThat(versions.of(KEY)).isEqualTo(7);

        versions.changed(KEY, 9, false);

        assertThat(versions.of(KEY)).isEqualTo(9);
    }

    @Test
    void keysWithCollidingHashesShareTheLaterVersion() {
        assertThat(KEY.hashCode()).as("as the test needs it").isEqualTo(OTHER.hashCode());

        versions.changed(KEY, 9, false);
        versions.changed(OTHER, 8, false);

        assertThat(versions.of(OTHER)).isEqualTo(9);
    }

    @Test
    void whatWasWrittenOnAConditionKeepsItsVersionUntilItChanges() {
        versions.changed(KEY, 8, true);
        versions.changed(OTHER, 9, false);
        assertThat(versions.of(KEY)).isEqualTo(8);

        versions.changed(KEY, 10, false);

        assertThat(versions.of(KEY)).isEqualTo(10);
    }

    @Test
    void aVersionThatIsForgottenIsLaterThenAndNeverEarlier() {
        versions.changed(KEY, 8, true);
        versions.changed(OTHER, 9, false);
        for (int i = 0; i < 15; i++) {
            versions.changed(ByteString.copyFromUtf8("other" + i), 10 + i, true);
            versions.changed(KEY, 8, true); // a touch, as when a lock is renewed
        }
        assertThat(versions.of(KEY)).as("in use").isEqualTo(8);

        for (int i = 0; i < 30; i++) {
            versions.changed(ByteString.copyFromUtf8("more" + i), 30 + i, true);
        }

        assertThat(versions.of(KEY)).as("not used for long").isGreaterThanOrEqualTo(9);
    }
}
