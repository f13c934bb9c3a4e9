package kvstore.simple.replication;

import static kvstore.simple.replication.TestReplicas.A;
import static kvstore.simple.replication.TestReplicas.B;
import static kvstore.simple.replication.TestReplicas.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;

class SimpleAcksTest {
    private final TestReplicas replicas = new TestReplicas();

    SimpleAcksTest() throws IOException {}

    @Test
    void acknowledgedWriteIsAlreadyOnTheStandby() throws IOException {
        assertThat(replicas.run(A, "INCR", "n")).isEqualTo(new Reply.Int(1));

        replicas.restart(B);
        assertThat(replicas.run(B, "GET", "n")).isEqualTo(value("1"));
    }

    @Test
    void writeWithoutAnAcknowledgementIsInDoubt() throws IOException {
        replicas.losesRequest = command -> true;

        assertThatThrownBy(() -> replicas.run(A, "SET", "k", "v"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("in doubt");

        replicas.losesRequest = command -> false;
        assertThat(replicas.run(A, "GET", "k")).isEqualTo(value("v"));
    }

    @Test
    void readNeverReturnsAValueThatAFailoverWouldLose() {
        replicas.losesRequest = command -> true;
        assertThatThrownBy(() -> replicas.run(A, "SET", "k", "v")).isInstanceOf(IOException.class);

        assertThatThrownBy(() -> replicas.run(A, "GET", "k")).isInstanceOf(IOException.class);
    }
}
