package kvstore.net.server;

import io.grpc.BindableService;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import java.util.List;

/** The standard gRPC health and reflection services. */
public final class WellKnownServices {
    private final HealthStatusManager health = new HealthStatusManager();

    /** Returns the services. Reflection is offered in two versions, because older tools know only the first. */
    @SuppressWarnings("deprecation")
    public List<BindableService> all() {
        return List.of(
                health.getHealthService(),
                io.grpc.protobuf.services.ProtoReflectionService.newInstance(),
                ProtoReflectionServiceV1.newInstance());
    }

    /** Makes health checks report that the server is no longer serving. */
    public void end() {
        health.enterTerminalState();
    }
}
