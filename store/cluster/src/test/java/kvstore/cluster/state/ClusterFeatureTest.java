package kvstore.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import kvstore.cluster.v1.ChangeSettingRequest;
import kvstore.net.v1.Change;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ClusterFeatureTest {
    private static final String GROUP = "g";

    /** Released nodes and clients depend on these rows. Never change one. */
    @ParameterizedTest
    @CsvSource({
        "SETTINGS, 3, 2, format=2, format=2, IllegalArgumentException",
        "TRANSACTIONS, 4, 3, format=3, format=3, UnsupportedOperationException",
        "EXTENSION, 5, 4, format=4, format=4, IllegalArgumentException",
        "UPGRADED_EXTENSION, 6, 5, format=5, format=5, IllegalArgumentException",
        "TWO_PHASE_COMMIT, 7, 6, two-phase-commit=, format=3 two-phase-commit=g, CrossSlotException",
        "RESTORE, 8, 7, restore=, format=3 restore=g, IllegalArgumentException"
    })
    void versionsRequestsWritesAndErrorsAreAsReleased(
            ClusterFeature feature, int logVersion, int nodeFormat, String request, String write, String error) {
        assertThat(feature.logVersion()).isEqualTo(logVersion);
        assertThat(feature.nodeFormat()).isEqualTo(nodeFormat);
        assertThat(feature.request().getName() + "="
                        + feature.request().getValue().toStringUtf8())
                .isEqualTo(request);
        assertThat(feature.enablingWrite(GROUP).getChangesList())
                .allMatch(change -> change.getKind() == Change.Kind.SETTING)
                .map(change ->
                        change.getKey().toStringUtf8() + "=" + change.getValue().toStringUtf8())
                .containsExactly(write.split(" ", -1));
        assertThat(feature.rejection("").getClass().getSimpleName()).isEqualTo(error);
    }

    @ParameterizedTest
    @EnumSource
    void nodeCanJoinFromTheFeaturesLogVersionOn(ClusterFeature feature) {
        ClusterFeature.requireCanJoin(feature.logVersion(), settingsWith(feature), GROUP);

        assertThatThrownBy(() -> ClusterFeature.requireCanJoin(feature.logVersion() - 1, settingsWith(feature), GROUP))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith("upgrade it first");
    }

    @Test
    void twoPhaseCommitDoesNotEnableTheExtension() {
        assertThat(ClusterFeature.values())
                .filteredOn(feature -> feature.isEnabled(settingsWith(ClusterFeature.TWO_PHASE_COMMIT), GROUP))
                .containsExactly(ClusterFeature.SETTINGS, ClusterFeature.TRANSACTIONS, ClusterFeature.TWO_PHASE_COMMIT);
    }

    @Test
    void restoredClusterStartsWithoutTwoPhaseCommit() {
        ClusterFeature feature = ClusterFeature.TWO_PHASE_COMMIT;

        assertThat(feature.isEnabled(settingsWith(feature), "restored")).isFalse();
    }

    @Test
    void onlyKnownFormatsCanBeRequested() {
        ChangeSettingRequest.Builder request =
                ClusterFeature.EXTENSION.request().toBuilder().setForwarded(true);

        assertThat(ClusterFeature.requestedBy(request.build())).contains(ClusterFeature.EXTENSION);
        assertThat(ClusterFeature.requestedBy(
                        request.setValue(Settings.formatValue(6)).build()))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void manualListsTheFeature(ClusterFeature feature) throws IOException {
        assertThat(Files.readString(Path.of("../docs/upgrades.md")))
                .contains("| %s | %s | %s |".formatted(feature.release(), feature.logVersion(), feature.nodeFormat()));
    }

    private static Map<String, ByteString> settingsWith(ClusterFeature feature) {
        return feature.enablingWrite(GROUP).getChangesList().stream()
                .collect(Collectors.toMap(change -> change.getKey().toStringUtf8(), Change::getValue));
    }
}
