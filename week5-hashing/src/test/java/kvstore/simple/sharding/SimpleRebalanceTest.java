package kvstore.simple.sharding;

import static kvstore.simple.sharding.TestShards.A;
import static kvstore.simple.sharding.TestShards.B;
import static kvstore.simple.sharding.TestShards.C;
import static kvstore.simple.sharding.TestShards.D;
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
        Ring after = new Ring(List.of(A, B, C));
        long moving = shards.model.keySet().stream()
                .filter(key -> after.owner(key) == C)
                .count();

        assertThat(shards.run("JOIN", C)).isEqualTo(new Reply.Int(moving));

        assertThat(shards.sizeOf(C)).as("keys on the new server").isEqualTo(moving);
        assertThat(shards.sizeOf(A) + shards.sizeOf(B))
                .as("keys on the old servers")
                .isEqualTo(400 - moving);
        shards.assertMatchesModel();
    }

    @Test
    void restartedRouterRemembersTheJoin() throws IOException {
        TestShards shards = new TestShards().fill(20);
        shards.run("JOIN", C);

        shards.restartRouter();

        shards.assertMatchesModel();
    }

    @Test
    void failureAtAnyStepIsReportedAndLosesNoKey() throws IOException {
        TestShards complete = new TestShards().fill(20);
        int first = complete.calls + 1;
        complete.run("JOIN", C);

        for (int call = first; call <= complete.calls; call++) {
            TestShards shards = new TestShards().fill(20);
            shards.failingCall = call;

            assertThatThrownBy(() -> shards.run("JOIN", C)).isInstanceOf(IOException.class);
            shards.assertMatchesModel();
        }
    }

    @Test
    void routerStopsIfTheRingCannotBeSaved() throws IOException {
        TestShards shards = new TestShards().fill(20);
        shards.routerDisk.limitBytes(shards.routerDisk.usedBytes());

        assertThatThrownBy(() -> shards.run("JOIN", C)).isInstanceOf(IOException.class);

        assertThatThrownBy(() -> shards.run("GET", "a")).hasMessageContaining("restart the router");
        assertThat(shards.sizeOf(A) + shards.sizeOf(B)).isEqualTo(20);
    }

    @Test
    void onlyANewAndEmptyServerCanJoin() throws IOException {
        TestShards shards = new TestShards();
        shards.run("JOIN", C);
        shards.runOn(D, "SET", "stale", "");

        assertThatThrownBy(() -> shards.run("JOIN", C)).hasMessageContaining("already joined");
        assertThatThrownBy(() -> shards.run("JOIN", D)).hasMessageContaining("empty");
    }
}
