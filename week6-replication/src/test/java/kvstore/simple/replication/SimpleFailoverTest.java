package kvstore.simple.replication;

import static kvstore.simple.replication.TestReplicas.A;
import static kvstore.simple.replication.TestReplicas.B;
import static kvstore.simple.replication.TestReplicas.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Random;
import kvstore.repeat.Setting;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;

class SimpleFailoverTest {
    @Test
    void failoverKeepsEveryAcknowledgedWrite() throws IOException {
        Random random = new Random(Setting.seed());
        for (int run = 0; run < 10; run++) {
            TestReplicas replicas = new TestReplicas();
            replicas.losesRequest = command -> random.nextInt(8) == 0;
            replicas.losesReply = replicas.losesRequest;
            long acknowledged = 0;
            int attempts = 1 + random.nextInt(40);
            for (long attempt = 1; attempt <= attempts; attempt++) {
                try {
                    assertThat(replicas.run(A, "INCR", "n")).isEqualTo(new Reply.Int(attempt));
                    acknowledged = attempt;
                } catch (IOException e) {
                    assertThat(e).hasMessageContaining("in doubt");
                    replicas.restart(random.nextBoolean() ? A : B);
                }
            }

            replicas.run(B, "PROMOTE");

            assertThatThrownBy(() -> replicas.run(A, "INCR", "n")).isInstanceOf(IOException.class);
            long kept = replicas.run(B, "INCR", "n").as(Reply.Int.class).value() - 1;
            assertThat(kept).as("increments on the new primary").isBetween(acknowledged, (long) attempts);
        }
    }

    @Test
    void failoverWithoutAcknowledgementsLosesTheUnshippedWrites() throws IOException {
        TestReplicas replicas = new TestReplicas();
        replicas.run(A, "ACKS", 0);
        replicas.run(A, "SET", "k", "shipped");
        replicas.tick(A);
        assertThat(replicas.run(A, "SET", "k", "lost")).isEqualTo(Reply.ok());

        replicas.run(B, "PROMOTE");

        assertThat(replicas.run(B, "GET", "k")).isEqualTo(value("shipped"));
    }
}
