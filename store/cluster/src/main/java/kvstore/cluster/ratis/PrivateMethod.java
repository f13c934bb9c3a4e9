package kvstore.cluster.ratis;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/** The non-public methods of Ratis on which workarounds depend. All are resolved when this class is initialized. */
enum PrivateMethod {
    CHANGE_TO_FOLLOWER(
            "impl.RaftServerImpl",
            "changeToFollower",
            long.class,
            boolean.class,
            boolean.class,
            Object.class,
            AtomicBoolean.class),
    CHANGE_TO_FOLLOWER_AND_PERSIST_METADATA(
            "impl.RaftServerImpl", "changeToFollowerAndPersistMetadata", long.class, boolean.class, Object.class),
    SET_ROLE("impl.RaftServerImpl", "setRole", RaftPeerRole.class, Object.class),
    START_AS_PEER("impl.RaftServerImpl", "startAsPeer", RaftPeerRole.class),
    GET_LAST_ENTRY("impl.ServerState", "getLastEntry"),
    GRANT_VOTE("impl.ServerState", "grantVote", RaftPeerId.class),
    PERSIST_METADATA("impl.ServerState", "persistMetadata"),
    SET_RAFT_CONF("impl.ServerState", "setRaftConf", LogEntryProto.class),
    TRUNCATE("impl.ServerState", "truncate", long.class),
    UPDATE_COMMIT_INDEX("impl.ServerState", "updateCommitIndex", long.class, long.class, boolean.class),
    ELECTION_STATE("impl.LeaderElection", "getCurrentState"),
    CATCH_UP("impl.FollowerInfoImpl", "catchUp"),
    FAIL_STAGING(
            "impl.LeaderStateImpl$ConfigurationStagingState", "fail", type("impl.LeaderStateImpl$BootStrapProgress")),
    SET_LEADER_ELECTION_PAUSE("impl.RoleInfo", "setLeaderElectionPause", boolean.class),
    STOP_AND_REMOVE_SENDERS("impl.LeaderStateImpl", "stopAndRemoveSenders", Predicate.class),
    EVICT_CACHE("raftlog.segmented.SegmentedRaftLogCache", "evictCache", long[].class, long.class, long.class);

    @SuppressWarnings("ImmutableEnumChecker") // not modified after construction
    private final Method method;

    PrivateMethod(String type, String name, Class<?>... parameters) {
        try {
            method = PrivateField.serverClass(type).getDeclaredMethod(name, parameters);
            method.setAccessible(true);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis is not supported: it lacks " + type + "." + name, e);
        }
    }

    private static Class<?> type(String name) {
        try {
            return PrivateField.serverClass(name);
        } catch (ClassNotFoundException e) {
            throw new LinkageError("this version of Ratis is not supported: it lacks " + name, e);
        }
    }

    /** Returns the first constant of the enum that the method takes. */
    Object firstConstant() {
        return method.getParameterTypes()[0].getEnumConstants()[0];
    }

    /** Initializes this class, so that a missing method fails the start instead of an election. */
    static void resolveAll() {}

    @Nullable
    Object call(Object target, Object... arguments) throws IOException {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw new IOException("Ratis failed in " + method.getName() + ": " + e.getCause(), e);
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot invoke " + method, e);
        }
    }
}
