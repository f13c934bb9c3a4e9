package kvstore.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import kvstore.WriteBatch;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.Reply;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a server with custom limits, which the client receives when it connects. */
class ClientLimitsTest {
    private static final HelloReply LIMITS = HelloReply.newBuilder()
            .setMaxKeyBytes(8)
            .setMaxValueBytes(100)
            .setMaxWriteBytes(200)
            .build();

    private final ScriptedService service = new ScriptedService(LIMITS, request -> Reply.newBuilder());

    @SuppressWarnings("NullAway.Init")
    private KvServer server;

    @SuppressWarnings("NullAway.Init")
    private KvClient client;

    @BeforeEach
    void connect() throws IOException {
        server = KvServer.start(service, "127.0.0.1", 0);
        client = KvClient.connect(server.address());
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    @Test
    void oversizedWriteIsRejectedBeforeSending() {
        WriteBatch tooMuchTogether =
                new WriteBatch().put(new byte[1], new byte[90]).put(new byte[2], new byte[90]);

        assertRefused("keyBytes=9", () -> client.put(new byte[9], new byte[1]));
        assertRefused("keyBytes=9", () -> client.get(new byte[9]));
        assertRefused("keyBytes=9", () -> client.delete(new byte[9]));
        assertRefused("valueBytes=101", () -> client.put(new byte[1], new byte[101]));
        assertRefused("writeBytes=215", () -> client.write(tooMuchTogether));

        assertThat(service.asked).isEmpty();
    }

    @Test
    void theLimitsThemselvesAreTaken() throws IOException {
        client.put(new byte[8], new byte[100]);

        assertThat(service.asked).hasSize(1);
    }

    private static void assertRefused(String size, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(IllegalArgumentException.class).hasMessageEndingWith(size);
    }
}
