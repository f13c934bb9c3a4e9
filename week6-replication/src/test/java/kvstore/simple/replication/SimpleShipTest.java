package kvstore.simple.replication;

import static kvstore.simple.replication.TestReplicas.A;
import static kvstore.simple.replication.TestReplicas.B;
import static kvstore.simple.replication.TestReplicas.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;

class SimpleShipTest {
    private final TestReplicas replicas = new TestReplicas();

    SimpleShipTest() throws IOException {
        replicas.run(A, "ACKS", 0);
    }

    @Test
    void standbyIgnoresDuplicatesAndGaps() throws IOException {
        assertThat(replicas.run(B, "REPLICATE", 1)).isEqualTo(new Reply.Int(0));
        assertThat(replicas.run(B, "REPLICATE", 1, 1, "k", "one")).isEqualTo(new Reply.Int(1));
        assertThat(replicas.run(B, "REPLICATE", 1, 2, "k", "two")).isEqualTo(new Reply.Int(2));

        assertThat(replicas.run(B, "REPLICATE", 1, 1, "k", "one"))
                .as("duplicate")
                .isEqualTo(new Reply.Int(2));
        assertThat(replicas.run(B, "REPLICATE", 1, 4, "k", "four")).as("gap").isEqualTo(new Reply.Int(2));
        assertThat(replicas.run(B, "GET", "k")).isEqualTo(value("two"));
    }

    @Test
    void standbyCatchesUpWithPutsAndDeletes() throws IOException {
        replicas.run(A, "SET", "deleted", "1");
        replicas.run(A, "SET", new byte[] {-1}, "");
        replicas.run(A, "DEL", "deleted");

        replicas.tick(A);

        assertThat(replicas.run(B, "RANGE", "", 9)).isEqualTo(replicas.run(A, "RANGE", "", 9));
    }

    @Test
    void standbyCatchesUpWithALongLog() throws IOException {
        for (int i = 0; i < 130; i++) { // Java shares boxed numbers up to 127, which would hide a comparison by ==
            replicas.run(A, "INCR", "n");
        }

        replicas.tick(A);

        assertThat(replicas.run(B, "GET", "n")).isEqualTo(value("130"));
    }

    @Test
    void shippingResumesAtTheStandbysPosition() throws IOException {
        for (int i = 0; i < 9; i++) {
            replicas.run(A, "INCR", "n");
        }
        replicas.losesReply = command -> command.arguments() > 1 && command.number(2) == 7;
        assertThatThrownBy(() -> replicas.tick(A)).isInstanceOf(IOException.class);
        replicas.restart(A);
        replicas.restart(B);
        replicas.calls = 0;

        replicas.tick(A);

        assertThat(replicas.run(B, "GET", "n")).isEqualTo(value("9"));
        assertThat(replicas.calls)
                .as("a request for the position, and two changes")
                .isEqualTo(3);
    }

    @Test
    void emptiedStandbyReceivesTheWholeLog() throws IOException {
        replicas.run(A, "SET", "k", "v");
        replicas.tick(A);
        replicas.start(B, new SimulatedDisk());

        replicas.tick(A);

        assertThat(replicas.run(B, "GET", "k")).isEqualTo(value("v"));
    }

    @Test
    void standbyRejectsWritesOfClients() {
        assertThatThrownBy(() -> replicas.run(B, "SET", "k", "v")).hasMessageContaining("read-only");
    }
}
