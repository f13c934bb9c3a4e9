package kvstore.production.users;

import com.google.protobuf.ByteString;
import io.grpc.ServerInterceptor;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kvstore.Snapshot;
import kvstore.net.Caller;
import kvstore.net.Claim;
import kvstore.net.Guard;
import kvstore.net.RefusedException;
import kvstore.net.StoreService;
import kvstore.net.v1.Failure.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates and authorizes a node's callers. Logins are not cached: every request is checked against the current
 * users.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class UserGuard implements Guard {

    /** The calls open to all users. All others require an administrator, so new calls are denied by default. */
    private static final List<String> FOR_USERS = List.of(Guard.LOGIN, "kvstore.v1.Store/", "grpc.reflection.");

    private final Set<AuthorizedWatch> watches = ConcurrentHashMap.newKeySet();
    private final Map<Snapshot, Caller> snapshots = new ConcurrentHashMap<>();

    private volatile Supplier<Map<String, ByteString>> settings = Map::of;
    private volatile BooleanSupplier areCurrent = () -> false;
    private volatile BooleanSupplier areRecent = () -> false;
    private volatile Known known = new Known(Map.of(), Map.of(), Set.of());

    private record Known(Map<String, ByteString> settings, Map<String, User> users, Set<String> removed) {}

    /**
     * Sets the source of the user records. Until then, only nodes and the admin are admitted.
     *
     * @param ofNode supplies the node's settings; must return a new object after each change
     * @param current whether the settings have caught up since the node started
     */
    public void use(Supplier<Map<String, ByteString>> ofNode, BooleanSupplier current) {
        use(ofNode, current, current);
    }

    /**
     * Like {@link #use(Supplier, BooleanSupplier)}, for a node that can lose contact with its quorum.
     *
     * @param recent whether the settings were complete a moment ago; otherwise unknown credentials may be valid, and
     *     are refused as unavailable instead of denied
     */
    public void use(Supplier<Map<String, ByteString>> ofNode, BooleanSupplier current, BooleanSupplier recent) {
        settings = ofNode;
        areCurrent = current;
        areRecent = recent;
    }

    @Override
    public void admit(Caller caller, String call) throws RefusedException {
        if (call.startsWith(HEALTH)) {
            return;
        }
        boolean isForUsers = FOR_USERS.stream().anyMatch(call::startsWith);
        if (isForUsers) {
            var _ = knownRightsOf(caller);
        } else {
            rightsOf(caller).checkAdmin();
        }
    }

    /**
     * Returns the caller's current rights.
     *
     * @throws RefusedException if the caller is not authenticated; or as unavailable, if this node may not have applied
     *     a revocation yet
     */
    public Rights rightsOf(Caller caller) throws RefusedException {
        Rights rights = knownRightsOf(caller);
        if (caller.isUser() && !areCurrent.getAsBoolean()) {
            throw new RefusedException(
                    Reason.UNAVAILABLE, "this node has just started, and does not know the users yet");
        }
        return rights;
    }

    private Rights knownRightsOf(Caller caller) throws RefusedException {
        Claim claim = caller.claim();
        if (!caller.isUser()) {
            return Rights.all(claim.name());
        }
        if (!(claim instanceof Claim.Password) && !(claim instanceof Claim.Certificate)) {
            throw denied(
                    "log in first: with a certificate (--certs), or with a user and a password (KV_USER and KV_PASSWORD, or AUTH)");
        }
        User user = find(claim);
        if (user != null) {
            return user.rights();
        }
        if (!areRecent.getAsBoolean()) {
            throw new RefusedException(
                    Reason.UNAVAILABLE,
                    "login is unavailable until this node has caught up with a quorum; retry, or see 'kv cluster status'");
        }
        user = find(claim); // the node may have caught up since the first lookup
        if (user != null) {
            return user.rights();
        }
        throw denied(
                claim instanceof Claim.Password
                        ? "there is no user with this name and password; 'kv users password' makes a new one"
                        : "the certificate is for " + claim.name() + ", who is no user of this cluster; "
                                + User.howToAdd(claim.name()));
    }

    /** Returns the user that a password or certificate authenticates, according to this node's replica. */
    private @Nullable User find(Claim claim) throws RefusedException {
        Known now = known();
        if (claim instanceof Claim.Password password) {
            User user = now.users.get(claim.name());
            if (user == null) {
                return null;
            }
            password.confirmName();
            return user.has(password) ? user : null;
        }
        if (now.removed.contains(claim.name())) {
            throw denied("the certificates for " + claim.name() + " were revoked when that user was removed; log in"
                    + " with a password, or with a certificate for another name");
        }
        return now.users.get(claim.name());
    }

    @SuppressWarnings("ReferenceEquality") // each change creates a new map; this runs for every request
    private Known known() throws RefusedException {
        Map<String, ByteString> now = settings.get();
        Known last = known;
        if (last.settings != now) {
            try {
                last = new Known(now, Map.copyOf(User.allIn(now)), User.removedIn(now));
            } catch (IOException e) {
                throw denied("the cluster's users cannot be read: " + e.getMessage());
            }
            known = last;
        }
        return last;
    }

    private static RefusedException denied(String why) {
        return new RefusedException(Reason.DENIED, why);
    }

    /** Returns the hashes of a user's passwords, newest last; none if this node knows no such user. */
    public List<ByteString> passwordHashesOf(String name) {
        try {
            User user = known().users.get(name);
            return user == null ? List.of() : user.passwords();
        } catch (RefusedException unreadable) {
            return List.of(); // the check of the caller's rights reports it
        }
    }

    public boolean hasUsers() throws RefusedException {
        return !known().users.isEmpty();
    }

    @Override
    public StoreService around(StoreService service, String protocol) {
        return new AuthorizedService(service, this, new Caller("", false, Claim.ANONYMOUS));
    }

    @Override
    public List<ServerInterceptor> observers() {
        return List.of(new AuditedCalls());
    }

    Set<AuthorizedWatch> watches() {
        return watches;
    }

    /** Returns the open snapshots and their owners. */
    Map<Snapshot, Caller> snapshots() {
        return snapshots;
    }

    /**
     * Closes the snapshots of users who were removed or may no longer read any key, since they pin old data. Call it
     * periodically.
     */
    public void closeForbiddenSnapshots() throws IOException {
        for (Map.Entry<Snapshot, Caller> open : snapshots.entrySet()) {
            try {
                knownRightsOf(open.getValue()).checkReadsAnyKey();
            } catch (RefusedException forbidden) {
                open.getKey().close();
            }
        }
    }

    /** Fails idle watches that are no longer authorized. Call it periodically. */
    public void endForbiddenWatches() {
        watches.forEach(AuthorizedWatch::endIfForbidden);
    }
}
