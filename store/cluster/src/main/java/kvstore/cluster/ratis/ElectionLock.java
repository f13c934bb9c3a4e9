package kvstore.cluster.ratis;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Makes an election change the member only under the member's lock, and only while it is the member's current election.
 *
 * <p>Ratis locks another object. An election that is overtaken by a request could therefore overwrite the member's vote,
 * or make it the leader of a later term, which it has not won. This class wraps the interface through which an election
 * reaches the member.
 */
final class ElectionLock implements InvocationHandler {
    private static final Set<String> CHANGES = Set.of("initElection", "changeToLeader", "rejected");

    private final RaftServer.Division member;
    private final Object election;
    private final Object unlocked;

    private ElectionLock(RaftServer.Division member, Object election, Object unlocked) {
        this.member = member;
        this.election = election;
        this.unlocked = unlocked;
    }

    /** Returns the member's current {@code LeaderElection}, if there is one. */
    static @Nullable Object electionOf(RaftServer.Division member) {
        return ((AtomicReference<?>) PrivateField.LEADER_ELECTION.of(PrivateField.ROLE.of(member))).get();
    }

    /** Wraps the current election. Call before each vote request, so that the wrapper is in place before any response. */
    static void install(RaftServer.Division member) throws IOException {
        synchronized (member) {
            Object election = electionOf(member);
            if (election == null) {
                return;
            }
            Object used = PrivateField.ELECTION_SERVER.of(election);
            Class<?> type = used.getClass();
            if (!Proxy.isProxyClass(type)) {
                ElectionLock lock = new ElectionLock(member, election, used);
                try {
                    PrivateField.ELECTION_SERVER.set(
                            election, Proxy.newProxyInstance(type.getClassLoader(), type.getInterfaces(), lock));
                } catch (IllegalAccessException e) {
                    throw new IOException("elections need a JVM that allows changes to final fields", e);
                }
            }
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // each election is another object
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (!CHANGES.contains(method.getName())) {
            return forward(method, arguments);
        }
        synchronized (member) {
            if (electionOf(member) != election) {
                throw new IllegalStateException("the election has ended"); // Ratis then ends its thread quietly
            }
            return forward(method, arguments);
        }
    }

    private @Nullable Object forward(Method method, Object[] arguments) throws Throwable {
        method.setAccessible(true); // the interface is package-private
        try {
            return method.invoke(unlocked, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
