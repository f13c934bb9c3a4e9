package kvstore.course.distributed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import kvstore.course.distributed.Ledger.Loss;
import kvstore.simple.operations.Login;
import kvstore.simple.operations.PasswordHash;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;
import kvstore.simple.server.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Counts lost writes and outages on a server whose contents and failures the test controls. */
class AccountingTest {
    private final Map<String, byte[]> stored = new ConcurrentHashMap<>();
    private final Ledger ledger = new Ledger();
    private final Server server = Server.start(0, this::handle);
    private final Clients clients = Clients.of(2, () -> new Session(List.of(server.port()), "unused"));

    /** Set by a test, and read by the server's threads. */
    private volatile Predicate<String> rejected = _ -> false;

    AccountingTest() throws IOException {}

    private Reply handle(Command command) {
        if (command.name().equals("GET")) {
            return new Reply.Bulk(stored.get(command.text(1)));
        }
        if (rejected.test(command.text(1))) {
            return new Reply.Failure("ERR unavailable");
        }
        stored.put(command.text(1), command.bytes(2));
        return Reply.ok();
    }

    @AfterEach
    void close() throws IOException {
        clients.close();
        server.close();
    }

    @Test
    void absentAndChangedValuesAreLost() throws Exception {
        ledger.write(clients, 5);

        stored.remove("key3");
        stored.put("key4", "other".getBytes(UTF_8));

        assertThat(ledger.check(clients)).isEqualTo(new Loss(2, 10));
    }

    @Test
    void writeInDoubtIsNotLost() throws Exception {
        ledger.write(clients, 1);
        rejected = _ -> true;

        assertThatThrownBy(() -> ledger.write(clients.sessions().getFirst(), Duration.ZERO))
                .hasMessage("SET keeps failing: ERR unavailable");

        assertThat(ledger.check(clients)).isEqualTo(new Loss(0, 2));
    }

    @Test
    void eachLostWriteCountsOnce() throws Exception {
        ledger.write(clients, 5);
        stored.remove("key0");
        Loss first = ledger.check(clients);
        ledger.write(clients, 1);
        stored.remove("key11");

        Loss second = ledger.check(clients);

        assertThat(first).isEqualTo(new Loss(1, 10));
        assertThat(second).isEqualTo(new Loss(1, 11));
    }

    @Test
    void outageIncludesTheRetriesOfAWrite() throws Exception {
        AtomicInteger failures = new AtomicInteger();
        Outage.Fault tenFailures = () -> rejected = _ -> failures.incrementAndGet() <= 10;

        OptionalDouble millis = Outage.measure(ledger, clients.first(), tenFailures, Session.TIMEOUT);

        assertThat(millis.orElseThrow()).isGreaterThanOrEqualTo(10.0 * Session.RETRY_DELAY.toMillis());
        assertThat(ledger.check(clients)).isEqualTo(new Loss(0, 3 * Outage.WRITES));
    }

    @Test
    void writeThatFailsOnceAfterALongWaitIsRetried() throws Exception {
        Duration timeout = Duration.ofMillis(50);
        AtomicInteger attempts = new AtomicInteger();
        Outage.Fault slowFailure = () -> rejected = _ -> {
            long start = System.nanoTime();
            while (attempts.get() == 0 && System.nanoTime() - start < timeout.toNanos()) {
                LockSupport.parkNanos(timeout.toNanos());
            }
            return attempts.getAndIncrement() == 0;
        };

        assertThat(Outage.measure(ledger, clients.first(), slowFailure, timeout))
                .isPresent();
    }

    @Test
    void storeThatRejectsOnlySomeKeysHasNotRecovered() throws Exception {
        Outage.Fault deadShard = () -> rejected = key -> key.hashCode() % 2 == 0;

        assertThat(Outage.measure(ledger, clients, deadShard, Duration.ZERO)).isEmpty();
    }

    @Test
    void faultThatCannotBeInjectedIsAFailure() {
        Outage.Fault broken = () -> {
            throw new IOException("n1 has exited by itself");
        };

        assertThatThrownBy(() -> Outage.measure(ledger, clients, broken, Session.TIMEOUT))
                .hasMessage("n1 has exited by itself");
    }

    @Test
    void sessionMovesToTheNextServerAndLogsIn() throws Exception {
        rejected = _ -> true;
        try (Server next = Server.start(0, new Login(PasswordHash.of("secret", 1), _ -> Reply.ok()));
                Session session = new Session(List.of(server.port(), next.port()), "secret")) {
            assertThat(session.call(Ledger.put(1), Reply.Status.class)).isEqualTo(Reply.ok());
        }
    }
}
