package kvstore.replication;

import static kvstore.replication.Machine.bytes;
import static kvstore.replication.Machine.catchUp;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import kvstore.net.KvClient;
import kvstore.net.KvServer;
import kvstore.net.Moment;
import kvstore.net.ServedStore;
import kvstore.net.StoreService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests which servers of an address list a client uses. */
@Timeout(300)
class AddressListTest {
    private static final byte[] KEY = bytes("price");

    private final Deque<Closeable> resources = new ArrayDeque<>();
    private final LeadingStore primary = own(new Machine().lead());
    private final KvServer first = serve(primary);
    private final Machine second = new Machine();

    AddressListTest() throws IOException {
        primary.put(KEY, bytes("old"));
    }

    @AfterEach
    void close() throws IOException {
        while (!resources.isEmpty()) {
            resources.pop().close();
        }
    }

    @Test
    void standbyAnswersOnlyIfItIsTheOnlyAddress() throws IOException {
        Progress following = new Progress(Progress.Phase.FOLLOWING, 0, 0, 0, "", Moment.now());
        ServedStore copy = own(ServedStore.ofReplica(own(follow()).store(), StandbyService.ENGINE));
        KvServer standby = serve(new StandbyService(copy, first.address(), () -> following));
        primary.put(KEY, bytes("new"));
        assertThat(connect(standby, first).get(KEY)).isEqualTo(bytes("new"));
        KvClient running = connect(first, standby);

        first.close();

        assertThatThrownBy(() -> running.withTimeout(Duration.ofSeconds(1)).get(KEY))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> connect(first, standby)).hasMessageContaining("is a standby");
        assertThat(own(KvClient.connect(standby.address())).get(KEY)).isEqualTo(bytes("old"));
    }

    @Test
    void unrelatedServerIsRefusedWhetherOrNotTheFirstOneRuns() throws IOException {
        KvServer unrelated = serve(own(second.lead()));

        assertThatThrownBy(() -> connect(first, unrelated)).hasMessageContaining("serve different stores");
        first.close();
        assertThatThrownBy(() -> connect(first, unrelated)).hasMessageContaining("list it first");
    }

    @Test
    void runningClientDoesNotFailOverToAnUnrelatedServerThatStartsLater() throws IOException {
        ServedStore unrelated = own(new ServedStore(own(second.lead()), "map"));
        KvServer down = serve(unrelated);
        down.close();
        KvClient running = connect(first, down);
        own(KvServer.start(unrelated, "127.0.0.1", down.port()));

        first.close();

        assertThatThrownBy(() -> running.withTimeout(Duration.ofSeconds(1)).get(KEY))
                .isInstanceOf(IOException.class);
    }

    @Test
    void promotedStandbyIsUsedInsteadOfTheOldPrimary() throws IOException {
        KvServer down = serve(own(new ServedStore(primary, "map")));
        down.close();
        KvClient running = connect(first, down); // before the store has its first standby
        follow().close();
        second.promote();
        LeadingStore promoted = own(second.lead());
        promoted.put(KEY, bytes("new"));
        KvServer successor = own(KvServer.start(own(new ServedStore(promoted, "map")), "127.0.0.1", down.port()));

        first.close();

        assertThat(running.get(KEY)).isEqualTo(bytes("new"));
        assertThat(connect(first, successor).get(KEY)).isEqualTo(bytes("new"));
        assertThat(connect(serve(primary), successor).get(KEY))
                .as("beside the old primary")
                .isEqualTo(bytes("new"));
    }

    private Standby follow() throws IOException {
        Standby standby = second.follow(new DirectLink(primary));
        catchUp(standby, new DirectLink(primary));
        return standby;
    }

    private KvServer serve(LeadingStore store) throws IOException {
        return serve(own(new ServedStore(store, "map")));
    }

    private KvServer serve(StoreService service) throws IOException {
        return own(KvServer.start(service, "127.0.0.1", 0));
    }

    private KvClient connect(KvServer one, KvServer other) throws IOException {
        return own(KvClient.connect(one.address() + "," + other.address()));
    }

    private <T extends Closeable> T own(T resource) {
        resources.push(resource);
        return resource;
    }
}
