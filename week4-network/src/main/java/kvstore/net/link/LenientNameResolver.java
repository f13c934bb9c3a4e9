package kvstore.net.link;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.io.BackgroundThreads;
import kvstore.net.Address;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the host names that DNS allows but {@link URI}, and therefore gRPC's own resolver, rejects. Docker generates
 * such names, for example {@code shop_kv}. gRPC requests a new lookup after each failed lookup or lost connection.
 */
final class LenientNameResolver extends NameResolver {
    private static final Pattern NAME = Pattern.compile("[\\w.-]+");
    private static final Executor LOOKUPS = BackgroundThreads.named("kv-dns");

    private final Address address;
    private final AtomicBoolean resolving = new AtomicBoolean();

    // Set once, by start.
    private volatile @Nullable Listener2 listener;

    private LenientNameResolver(Address address) {
        this.address = address;
    }

    static boolean isNeededFor(String host) {
        return NAME.matcher(host).matches() && URI.create("//" + host).getHost() == null;
    }

    /** Returns a factory for the target {@code dns:///host:port}. */
    static NameResolver.Factory factory(Address address) {
        return new NameResolver.Factory() {
            @Override
            public NameResolver newNameResolver(URI target, Args args) {
                return new LenientNameResolver(address);
            }

            @Override
            public String getDefaultScheme() {
                return "dns";
            }
        };
    }

    @Override
    public String getServiceAuthority() {
        return address.toString();
    }

    @Override
    public void start(Listener2 listener) {
        this.listener = listener;
        refresh();
    }

    @Override
    public void refresh() {
        if (resolving.compareAndSet(false, true)) {
            LOOKUPS.execute(() -> resolve(Objects.requireNonNull(listener)));
        }
    }

    private void resolve(Listener2 listener) {
        try {
            listener.onResult(ResolutionResult.newBuilder()
                    .setAddressesOrError(StatusOr.fromValue(lookUp()))
                    .build());
        } catch (UnknownHostException e) {
            listener.onError(Status.UNAVAILABLE
                    .withDescription("cannot resolve " + address.host())
                    .withCause(e));
        }
    }

    private List<EquivalentAddressGroup> lookUp() throws UnknownHostException {
        try {
            return Stream.of(InetAddress.getAllByName(address.host()))
                    .map(found -> new EquivalentAddressGroup(new InetSocketAddress(found, address.port())))
                    .toList();
        } finally {
            resolving.set(false); // before the listener runs, which may request the next lookup
        }
    }

    /** A lookup cannot be interrupted, and gRPC ignores a late result. */
    @Override
    public void shutdown() {}
}
