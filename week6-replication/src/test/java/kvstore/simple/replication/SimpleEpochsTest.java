package kvstore.simple.replication;

import static kvstore.simple.replication.TestReplicas.A;
import static kvstore.simple.replication.TestReplicas.B;
import static kvstore.simple.replication.TestReplicas.C;
import static kvstore.simple.replication.TestReplicas.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;

class SimpleEpochsTest {
    private final TestReplicas replicas = new TestReplicas();

    SimpleEpochsTest() throws IOException {
        replicas.run(A, "SET", "k", "old");
    }

    @Test
    void promotionDurablyStartsTheNextEpoch() throws IOException {
        assertThat(replicas.run(B, "PROMOTE")).isEqualTo(new Reply.Int(2));

        replicas.restart(B);
        assertThat(replicas.role(B)).isEqualTo("PRIMARY epoch=2 position=1");
        assertThat(replicas.run(B, "SET", "k", "new")).isEqualTo(Reply.ok());
    }

    @Test
    void onlyAStandbyCanBePromoted() throws IOException {
        replicas.run(B, "PROMOTE");
        assertThatThrownBy(() -> replicas.tick(A)).isInstanceOf(IOException.class);

        assertThatThrownBy(() -> replicas.run(A, "PROMOTE")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> replicas.run(B, "PROMOTE")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void oldPrimaryCannotWriteAfterAPromotion() throws IOException {
        replicas.run(B, "PROMOTE");

        assertThatThrownBy(() -> replicas.run(A, "SET", "k", "split")).hasStackTraceContaining("is fenced");
        assertThat(replicas.run(B, "GET", "k")).isEqualTo(value("old"));
    }

    @Test
    void fencedPrimaryStaysFencedAfterARestart() throws IOException {
        replicas.run(B, "PROMOTE");
        assertThatThrownBy(() -> replicas.run(A, "GET", "k")).isInstanceOf(IOException.class);

        replicas.restart(A);
        replicas.run(A, "ACKS", 0);

        assertThat(replicas.run(A, "SET", "k", "split")).isEqualTo(Standby.FENCED);
    }

    @Test
    void newStandbyAdoptsTheEpochAndRejectsTheOldOne() throws IOException {
        replicas.run(B, "PROMOTE", C);
        replicas.tick(B);
        replicas.restart(C);

        assertThat(replicas.run(C, "REPLICATE", 1, 2, "k", "split")).isEqualTo(Standby.FENCED);
        assertThat(replicas.role(C)).isEqualTo("STANDBY epoch=2 position=1");
    }

    @Test
    void onlyAnEmptyStandbyFollowsANewPrimary() throws IOException {
        replicas.run(C, "REPLICATE", 1, 1, "k", "diverged");
        replicas.start(A, new SimulatedDisk());

        assertThatThrownBy(() -> replicas.run(B, "PROMOTE", C)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> replicas.run(B, "PROMOTE", A)).isInstanceOf(IOException.class);
        assertThat(replicas.role(B)).isEqualTo("STANDBY epoch=1 position=1");
    }

    @Test
    void primaryBehindItsStandbyIsFenced() throws IOException {
        replicas.start(A, new SimulatedDisk());

        assertThatThrownBy(() -> replicas.tick(A)).isInstanceOf(IOException.class);
        assertThat(replicas.role(A)).isEqualTo("FENCED epoch=1 position=0");
    }
}
