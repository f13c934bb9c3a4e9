package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands of a pipeline take effect in their order, although they share one read and one commit. */
class PipelineOrderTest {
    private final BatchDriver server = new BatchDriver();

    PipelineOrderTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "GET counter, SET counter 7, $1 7",
        "EXISTS counter, DEL counter, :0",
        "SET counter 1 NX, DEL counter, +OK",
        "INCR counter, SET counter 7, :8"
    })
    void readAfterAWriteSeesWhatAnotherClientWroteBeforeThatCommit(String read, String otherWrite, String expected) {
        server.ask(1, "SET counter text");
        server.beforeWrite = first -> {
            server.beforeWrite = later -> Optional.empty();
            server.ask(2, otherWrite);
            return Optional.empty();
        };

        assertThat(server.ask(1, "SET lock 1 NX", read)).isEqualTo(expected);
    }
}
