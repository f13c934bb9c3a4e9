package kvstore.cluster.requests;

import java.io.Closeable;
import java.io.IOException;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.net.PatientService;
import kvstore.net.Protection;
import kvstore.net.StoreService;
import kvstore.net.redis.RedisServer;

/** A node's Redis protocol front end. Redis clients do not retry, so it retries their commands during an election. */
public final class RedisFrontend implements Closeable {

    private final PatientService patient;
    private final RedisServer server;

    private RedisFrontend(PatientService patient, RedisServer server) {
        this.patient = patient;
        this.server = server;
    }

    public static RedisFrontend start(
            StoreService node, String host, int port, Protection protection, ClusterTiming timing) throws IOException {
        PatientService patient = new PatientService(node, timing.redisTimeout());
        try {
            return new RedisFrontend(patient, RedisServer.start(patient, host, port, protection));
        } catch (IOException | RuntimeException | Error e) {
            patient.close();
            throw e;
        }
    }

    public int connections() {
        return server.connections();
    }

    public int port() {
        return server.port();
    }

    @Override
    public void close() {
        server.close();
        patient.close();
    }
}
