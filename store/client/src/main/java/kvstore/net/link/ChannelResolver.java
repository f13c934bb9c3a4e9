package kvstore.net.link;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext.ScheduledHandle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kvstore.io.internal.BackgroundThreads;
import kvstore.net.Address;
import org.jspecify.annotations.Nullable;

/**
 * Adapts {@link HostResolver} to a gRPC channel, which requests a lookup after each failed lookup or lost connection.
 * Unlike gRPC's own resolver, it accepts names that {@link URI} rejects, such as Docker's {@code shop_kv}.
 *
 * <p><b>Threads.</b> The state is confined to the channel's synchronization context.
 */
final class ChannelResolver extends NameResolver {
    private static final Executor WAITERS = BackgroundThreads.named("kv-dns");
    private static final long POLL_SECONDS = 5;

    private final Address address;
    private final Mode mode;
    private final Args args;

    private @Nullable Listener2 listener;
    private @Nullable ScheduledHandle poll;
    private Set<InetAddress> reported = Set.of();
    private boolean resolving;
    private boolean closed;

    /** When a channel looks its host up. */
    enum Mode {
        /** Only to connect, because a client's snapshots and cursors belong to the server that it has reached. */
        ON_CONNECT(Timeouts.DNS_FALLBACK),

        /** Also while connected, because an outdated address may lead to another node, which keeps the connection. */
        PERIODIC(Timeouts.DNS_FALLBACK_TO_NODE);

        private final Duration fallbackDelay;

        Mode(Duration fallbackDelay) {
            this.fallbackDelay = fallbackDelay;
        }
    }

    private ChannelResolver(Address address, Mode mode, Args args) {
        this.address = address;
        this.mode = mode;
        this.args = args;
    }

    /** Returns a factory that resolves every target of the scheme {@code dns} to the given address. */
    static NameResolver.Factory factory(Address address, Mode mode) {
        return new NameResolver.Factory() {
            @Override
            public NameResolver newNameResolver(URI target, Args args) {
                return new ChannelResolver(address, mode, args);
            }

            @Override
            public String getDefaultScheme() {
                return "dns";
            }
        };
    }

    @Override
    public String getServiceAuthority() {
        return new Address(HostResolver.withoutScope(address.host()), address.port()).toString();
    }

    @Override
    public void start(Listener2 listener) {
        this.listener = listener;
        if (mode == Mode.PERIODIC && !HostResolver.isLiteral(address.host())) {
            poll = args.getSynchronizationContext()
                    .scheduleWithFixedDelay(
                            this::refresh,
                            POLL_SECONDS,
                            POLL_SECONDS,
                            TimeUnit.SECONDS,
                            args.getScheduledExecutorService());
        }
        refresh();
    }

    @Override
    public void refresh() {
        boolean isFinal = !reported.isEmpty() && HostResolver.isLiteral(address.host());
        if (!resolving && !isFinal) {
            WAITERS.execute(() -> {
                StatusOr<List<InetAddress>> result = resolve();
                args.getSynchronizationContext().execute(() -> report(result));
            });
            resolving = true;
        }
    }

    private StatusOr<List<InetAddress>> resolve() {
        try {
            return StatusOr.fromValue(HostResolver.SYSTEM.resolve(address.host(), mode.fallbackDelay, Timeouts.DNS));
        } catch (IOException | RuntimeException | OutOfMemoryError e) { // gRPC retries only a reported failure
            return StatusOr.fromStatus(
                    Status.UNAVAILABLE.withDescription(e.getMessage()).withCause(e));
        }
    }

    private void report(StatusOr<List<InetAddress>> result) {
        resolving = false;
        if (closed) {
            return;
        }
        Listener2 channel = Objects.requireNonNull(listener);
        if (!result.hasValue()) {
            reported = Set.of();
            channel.onError(result.getStatus());
        } else if (!reported.equals(Set.copyOf(result.getValue()))) {
            reported = Set.copyOf(result.getValue());
            List<EquivalentAddressGroup> servers = result.getValue().stream()
                    .map(found -> new EquivalentAddressGroup(new InetSocketAddress(found, address.port())))
                    .toList();
            channel.onResult(ResolutionResult.newBuilder()
                    .setAddressesOrError(StatusOr.fromValue(servers))
                    .build());
        }
    }

    @Override
    public void shutdown() {
        closed = true;
        if (poll != null) {
            poll.cancel();
        }
    }
}
