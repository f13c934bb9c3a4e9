package kvstore.cluster.ratis;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import kvstore.cluster.group.GroupMember;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.function.CheckedSupplier;
import org.junit.jupiter.api.function.Executable;
import org.junit.platform.commons.support.ReflectionSupport;

/** Reflective access to a running member, for faults that cannot be injected from outside. */
public final class RatisInternals {
    private RatisInternals() {}

    public static RaftServer.Division divisionOf(GroupMember member) throws Exception {
        return (RaftServer.Division) field(member, "log", "division");
    }

    /** Follows a chain of private fields. */
    static Object field(Object owner, String... names) throws Exception {
        Object value = owner;
        for (String name : names) {
            value = ReflectionSupport.tryToReadFieldValue(value.getClass().getDeclaredField(name), value)
                    .get();
        }
        return value;
    }

    /** Returns the number of closed segments whose entries are on the heap. */
    static long cachedSegments(RaftLog log) throws Exception {
        Object cache = field(log, "cache");
        return (Long) Objects.requireNonNull(
                ReflectionSupport.invokeMethod(cache.getClass().getDeclaredMethod("getCachedSegmentNum"), cache));
    }

    /** Sets an election timeout beyond the range of {@code ClusterTiming}. */
    static void setElectionTimeout(GroupMember member, TimeDuration timeout) throws Exception {
        Object properties = divisionOf(member).properties();
        set(properties.getClass(), properties, "rpcTimeoutMax", timeout);
        set(properties.getClass(), properties, "rpcTimeoutMin", timeout);
    }

    private static void set(Class<?> type, Object owner, String name, Object value)
            throws ReflectiveOperationException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        field.set(owner, value);
    }

    /** Runs an action once, on the thread of a log appender that is about to read the given entry. */
    static void beforeRead(GroupMember leader, String follower, long index, Executable action) throws Exception {
        RaftServer.Division division = divisionOf(leader);
        AtomicBoolean pending = new AtomicBoolean(true);
        RaftLog log = proxy(RaftLog.class, (self, method, arguments) -> {
            if (Set.of("get", "getEntryWithData").contains(method.getName())
                    && arguments[0].equals(index)
                    && pending.getAndSet(false)) {
                action.execute();
            }
            return ReflectionSupport.invokeMethod(method, division.getRaftLog(), arguments);
        });
        RaftServer.Division intercepted = proxy(
                RaftServer.Division.class,
                (self, method, arguments) -> method.getName().equals("getRaftLog")
                        ? log
                        : ReflectionSupport.invokeMethod(method, division, arguments));
        AtomicReference<?> state = (AtomicReference<?>) field(division, "role", "leaderState");
        for (Object sender : (Iterable<?>) field(Objects.requireNonNull(state.get()), "senders")) {
            if (((LogAppender) sender).getFollowerId().toString().equals(follower)) {
                set(LogAppenderBase.class, sender, "server", intercepted);
            }
        }
    }

    /** Runs an action on the log's thread before each fsync, while the new entries are only in its buffer. */
    public static void beforeFsync(GroupMember member, Runnable action) throws Exception {
        RaftServer.Division division = divisionOf(member);
        Object worker = field(division.getRaftLog(), "fileLogWorker");
        StateMachine.DataApi data = new StateMachine.DataApi() {
            @Override
            public CompletableFuture<Void> flush(long index) {
                action.run();
                return CompletableFuture.completedFuture(null);
            }
        };
        set(
                worker.getClass(),
                worker,
                "stateMachine",
                proxy(
                        StateMachine.class,
                        (self, method, arguments) -> method.getName().equals("data")
                                ? data
                                : ReflectionSupport.invokeMethod(method, division.getStateMachine(), arguments)));
    }

    /** Makes a member's background tasks end before their caller continues, as they may on a busy machine. */
    static void runTasksAtOnce(GroupMember member) throws Exception {
        RaftServer.Division division = divisionOf(member);
        Object threads = field(division, "serverExecutor");
        Executor caller = Runnable::run;
        InvocationHandler handler = (self, method, arguments) -> ReflectionSupport.invokeMethod(
                method, method.getName().equals("execute") ? caller : threads, arguments);
        set(division.getClass(), division, "serverExecutor", proxy(ExecutorService.class, handler));
    }

    /** Runs an action while the member is processing neither entries nor a snapshot notification. */
    public static <T> T betweenAppends(RaftServer.Division member, CheckedSupplier<T, IOException> action)
            throws IOException {
        return Transport.of(member).entries().betweenAppends(action);
    }

    /** Makes a member derive its limits for unapplied and unpurged entries from a heap of this size. */
    public static void assumeHeap(GroupMember member, long bytes) throws Exception {
        Transport.of(divisionOf(member)).entries().assumeHeap(bytes);
    }

    public static Path logOf(Path directory, UUID group) {
        return RatisSettings.logOf(directory, group);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
