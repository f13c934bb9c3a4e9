package kvstore.net.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import kvstore.net.Address;
import kvstore.net.ConnectionLostException;
import kvstore.net.KvServer;
import kvstore.net.Login;
import kvstore.net.ScriptedService;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.Reply;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class HandshakeStateTest {
    private static final HelloReply GIVEN_UP = from("given up", 900);
    private static final HelloReply RECOVERED = from("recovered", (1L << 40) + 700);

    private final HandshakeState greeting = new HandshakeState(Login.NONE);

    @Test
    void aClientNeverGoesBackToAClusterThatWasGivenUp() {
        greeting.received(RECOVERED);

        assertThat(greeting.isOfWrongCluster(GIVEN_UP)).isTrue();
        assertThat(greeting.isOfWrongCluster(RECOVERED)).isFalse();
    }

    @Test
    void clientFollowsToTheSuccessorCluster() {
        greeting.received(GIVEN_UP);

        assertThat(greeting.isOfWrongCluster(RECOVERED)).isFalse();
    }

    @Test
    void clientDoesNotFollowToAClusterThatStartedEmpty() {
        greeting.received(GIVEN_UP);

        assertThat(greeting.isOfWrongCluster(from("new and empty", 1))).isTrue();
    }

    @Test
    void aClientNeverGoesBackToTheFirstOfTwoRestores() {
        greeting.received(RECOVERED);
        greeting.received(from("restored once more", RECOVERED.getClient()));

        assertThat(greeting.isOfWrongCluster(RECOVERED)).isTrue();
    }

    @Test
    @Timeout(300)
    void connectionToASupersededClusterIsDropped() throws Exception {
        try (KvServer survivor =
                KvServer.start(new ScriptedService(GIVEN_UP, request -> Reply.newBuilder()), "127.0.0.1", 0)) {
            Address address = Address.parse(survivor.address());
            Subchannel way =
                    new Subchannel(address, greeting, new ListedServers(List.of(address)), Duration.ofMinutes(1));
            try {
                Eventually.isTrue(() -> way.ready()
                        .handle((connection, failure) -> failure == null)
                        .get());

                greeting.received(RECOVERED);

                assertThatThrownBy(() -> way.ready().get()).hasCauseInstanceOf(ConnectionLostException.class);
            } finally {
                way.close();
            }
        }
    }

    private static HelloReply from(String cluster, long client) {
        return HelloReply.newBuilder().setCluster(cluster).setClient(client).build();
    }
}
