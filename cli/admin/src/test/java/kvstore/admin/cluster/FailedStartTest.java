package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.v1.Member;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedStartTest {
    @Test
    void aFullHeapIsNotTakenForDamagedData(@TempDir Path directory) throws IOException {
        LocalNode node =
                new LocalNode(directory, Member.newBuilder().setId("n1-a").build());
        Files.writeString(node.log(), "Terminating due to java.lang.OutOfMemoryError: Java heap space\n");

        assertThat(FailedStart.of(node, ExitStatus.DAMAGED).withNextStep(true))
                .contains("not enough memory", "KV_JAVA_OPTS", "'kv cluster restart ");
    }
}
