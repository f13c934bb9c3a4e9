package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import kvstore.net.memory.Allowance;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

class ClientMemoryTest {
    private final ClientMemory memory = new ClientMemory(new Allowance(100));

    private final class Client implements ClientMemory.Holder {
        private long heldBytes;
        private boolean leavesAtOnce = true;
        private int disconnections;
        private int looks;

        void holds(long bytes) {
            long before = heldBytes;
            heldBytes = bytes;
            memory.changed(this, before, bytes);
        }

        @Override
        public long heldBytes() {
            looks++;
            return heldBytes;
        }

        @Override
        public void disconnect() {
            disconnections++;
            if (leavesAtOnce) {
                holds(0);
            }
        }
    }

    @Test
    void theOneWithMostIsDisconnected() {
        Client large = new Client();
        Client small = new Client();
        large.holds(60);
        small.holds(40);
        assertThat(large.disconnections).isZero();

        small.holds(41);

        assertThat(large.disconnections).isEqualTo(1);
        assertThat(small.disconnections).isZero();
    }

    @Test
    void concurrentChangesLeaveTheTotalExact() throws Exception {
        Callable<Void> takeAndRelease = () -> {
            Client client = new Client();
            for (int i = 0; i < 500_000; i++) {
                client.holds(10);
                client.holds(0);
            }
            return null;
        };
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            for (Future<Void> done : threads.invokeAll(Collections.nCopies(4, takeAndRelease))) {
                done.get();
            }
        } finally {
            threads.shutdownNow();
        }

        Client last = new Client();
        last.holds(100);
        assertThat(last.disconnections).as("disconnections at the limit").isZero();
        last.holds(101);
        assertThat(last.disconnections).as("disconnections above the limit").isEqualTo(1);
    }

    /** A connection closes asynchronously, and only then is its memory released. */
    @Test
    void releasingMemoryClosesNoClient() {
        Client large = new Client();
        Client small = new Client();
        large.leavesAtOnce = false;
        large.holds(60);
        small.holds(50);
        assertThat(large.disconnections).isEqualTo(1);

        small.holds(45);

        assertThat(large.disconnections).isEqualTo(1);
    }

    @Test
    void partialReleaseKeepsTheRestAccounted() {
        Client large = new Client();
        Client small = new Client();
        large.holds(90);
        large.holds(80);

        small.holds(30);

        assertThat(large.disconnections)
                .as("disconnections of the one with most")
                .isEqualTo(1);
        assertThat(small.disconnections).isZero();
    }

    @Test
    void aClientForWhichNothingIsHeldIsForgotten() {
        Client gone = new Client();
        gone.holds(60);
        gone.holds(0);
        gone.looks = 0;

        new Client().holds(101); // over the limit, so the largest consumer is looked up

        assertThat(gone.looks)
                .as("looks at a client that has given everything back; its connection may be closed, but it still is"
                        + " one of the holders, and stays in memory forever")
                .isZero();
    }

    @Test
    void memoryThatIsFreeAgainDoesNotCount() {
        Client first = new Client();
        first.holds(90);
        first.holds(0);

        Client second = new Client();
        second.holds(90);

        assertThat(second.disconnections).isZero();
    }

    @Test
    void randomUsageDisconnectsTheLargestClientExactlyWhenItGrowsBeyondTheLimit() {
        Random random = new Random(Setting.seed());
        List<Client> clients = Stream.generate(Client::new).limit(5).toList();
        clients.forEach(client -> client.leavesAtOnce = false);
        for (int step = 0; step < 3_000; step++) {
            Client client = clients.get(random.nextInt(clients.size()));
            long before = client.heldBytes;
            clients.forEach(each -> each.disconnections = 0);

            client.holds(random.nextInt(4) == 0 ? 0 : random.nextInt(55));

            List<Long> usage = clients.stream().map(each -> each.heldBytes).toList();
            boolean exceeds = client.heldBytes > before
                    && usage.stream().mapToLong(Long::longValue).sum() > 100;
            assertThat(clients.stream().filter(each -> each.disconnections > 0).map(each -> each.heldBytes))
                    .as(
                            "bytes of the disconnected clients; limit 100, usage %s, after a change from %d to %d",
                            usage, before, client.heldBytes)
                    .isEqualTo(exceeds ? List.of(Collections.max(usage)) : List.of());
        }
    }
}
