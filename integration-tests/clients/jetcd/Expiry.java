import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.support.Observers;
import java.io.File;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Three clients that make no unary call after their start, so that none logs in again by itself. They print each event
 * and each renewal, until the process is killed. The arguments are the endpoint, the CA file, the user and the password.
 */
class Expiry {
    public static void main(String[] arguments) throws Exception {
        connect(arguments).getWatchClient().watch(bytes("/app/config"), response -> response.getEvents()
                .forEach(event -> System.out.println("event " + event.getKeyValue().getValue())));

        Client streaming = connect(arguments);
        streaming.getLeaseClient().keepAlive(
                streaming.getLeaseClient().grant(30).get().getID(),
                Observers.<LeaseKeepAliveResponse>observer(_ -> System.out.println("renewed by the stream")));

        Client polling = connect(arguments);
        long lease = polling.getLeaseClient().grant(600).get().getID();
        Executors.newScheduledThreadPool(1).scheduleAtFixedRate(
                () -> polling.getLeaseClient().keepAliveOnce(lease).thenRun(() -> System.out.println("renewed once")),
                0, 1, TimeUnit.SECONDS);
    }

    private static Client connect(String[] arguments) throws Exception {
        return Client.builder()
                .endpoints(arguments[0])
                .authority("127.0.0.1")
                .sslContext(tls -> tls.trustManager(new File(arguments[1])))
                .user(bytes(arguments[2]))
                .password(bytes(arguments[3]))
                .build();
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }
}
