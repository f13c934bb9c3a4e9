package kvstore.simple.sharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;

class SimpleRebalanceTest {
    @Test
    void joinMovesExactlyTheKeysOfTheNewServer() throws IOException {
        TestShards shards = new TestShards().fill(400);
        Ring after = new Ring(List.of(1, 2, 3));
        long moving = shards.model.keySet().stream()
                .filter(key -> after.owner(key) == 3)
                .count();

        assertThat(shards.run("JOIN", 3)).isEqualTo(new Reply.Int(moving));

        assertThat(shards.sizeOf(3)).as("keys on the new server").isEqualTo(moving);
        assertThat(shards.sizeOf(1) + shards.sizeOf(2))
                .as("keys on the old servers")
                .isEqualTo(400 - moving);
        shards.assertMatchesModel();
    }

    @Test
    void restartedRouterRemembersTheJoin() throws IOException {
        TestShards shards = new TestShards().fill(20);
        shards.run("JOIN", 3);

        shards.restartRouter();

        shards.assertMatchesModel();
    }

    @Test
    void failureAtAnyStepIsReportedAndLosesNoKey() throws IOException {
        TestShards complete = new TestShards().fill(20);
        int first = complete.calls + 1;
        complete.run("JOIN", 3);

        for (int call = first; call <= complete.calls; call++) {
            TestShards shards = new TestShards().fill(20);
            shards.failingCall = call;

            assertThatThrownBy(() -> shards.run("JOIN", 3)).isInstanceOf(IOException.class);
            shards.assertMatchesModel();
        }
    }

    @Test
    void routerStopsIfTheRingCannotBeSaved() throws IOException {
        TestShards shards = new TestShards().fill(20);
        shards.routerDisk.limitBytes(shards.routerDisk.usedBytes());

        assertThatThrownBy(() -> shards.run("JOIN", 3)).isInstanceOf(IOException.class);

        assertThatThrownBy(() -> shards.run("GET", "a")).hasMessageContaining("restart the router");
        assertThat(shards.sizeOf(1) + shards.sizeOf(2)).isEqualTo(20);
    }

    @Test
    void onlyANewAndEmptyServerCanJoin() throws IOException {
        TestShards shards = new TestShards();
        shards.run("JOIN", 3);
        shards.runOn(4, "SET", "stale", "");

        assertThatThrownBy(() -> shards.run("JOIN", 3)).hasMessageContaining("already joined");
        assertThatThrownBy(() -> shards.run("JOIN", 4)).hasMessageContaining("empty");
    }
}
