package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.contacts.ClusterTiming;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RatisSettingsTest {
    @Test
    void allFilesOfAMemberAreInItsDirectory() {
        Path directory = Path.of("/node/group");

        RaftProperties settings = RatisSettings.of(directory, 0, ClusterTiming.DEFAULT);

        assertThat(RaftServerConfigKeys.storageDir(settings)).containsExactly(new File("/node/group/log"));
        assertThat(RaftServerConfigKeys.removedGroupsDir(settings)).isEqualTo(new File("/node/group/removed"));
    }

    @Test
    void electionTimeoutIsRandomizedAboveTheConfiguredOne() {
        RaftProperties settings = RatisSettings.of(
                Path.of("/node/group"), 0, ClusterTiming.DEFAULT.withElectionTimeout(Duration.ofMillis(3_500)));

        assertThat(RaftServerConfigKeys.Rpc.timeoutMin(settings).toLong(TimeUnit.MILLISECONDS))
                .isEqualTo(3_500);
        assertThat(RaftServerConfigKeys.Rpc.timeoutMax(settings).toLong(TimeUnit.MILLISECONDS))
                .isEqualTo(5_000);
    }

    /** Otherwise the member's thread would die, and it would never start an election. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 5})
    void aMemberThatReadsItsTimeoutsWhileTheyChangeFindsTheShortestBeforeTheLongest(int turn) {
        RaftProperties before = RatisSettings.of(Path.of("/node/group"), turn, ClusterTiming.DEFAULT);
        List<TimeDuration> shortest =
                new ArrayList<>(List.of(RaftServerConfigKeys.Rpc.firstElectionTimeoutMin(before)));
        RaftProperties settings = new RaftProperties(before) {
            @Override
            public void set(String name, String value) {
                super.set(name, value);
                shortest.add(RaftServerConfigKeys.Rpc.firstElectionTimeoutMin(this));
                assertThat(shortest).allMatch(read -> read.compareTo(longest(this)) <= 0);
            }
        };

        RatisSettings.waitForVotes(settings, ClusterTiming.DEFAULT);

        assertThat(shortest).as("the settings have changed").hasSizeGreaterThan(1);
    }

    private static TimeDuration longest(RaftProperties settings) {
        return RaftServerConfigKeys.Rpc.firstElectionTimeoutMax(settings);
    }
}
