package kvstore.cluster.ratis;

import java.lang.reflect.Field;
import org.apache.ratis.server.RaftServer;

/** The private fields of Ratis on which workarounds depend. All are resolved when this class is initialized. */
enum PrivateField {
    ROLE("impl.RaftServerImpl", "role"),
    STATE("impl.RaftServerImpl", "state"),
    PAUSE_MONITOR("impl.RaftServerProxy", "pauseMonitor"),
    CONFIGURATION_MANAGER("impl.ServerState", "configurationManager"),
    STATE_MACHINE_UPDATER("impl.ServerState", "stateMachineUpdater"),
    AWAIT_FOR_SIGNAL("impl.StateMachineUpdater", "awaitForSignal"),
    UPDATER_STATE("impl.StateMachineUpdater", "state"),
    STOP_INDEX("impl.StateMachineUpdater", "stopIndex"),
    LEADER_ELECTION("impl.RoleInfo", "leaderElection"),
    ELECTION_SERVER("impl.LeaderElection", "server"),
    FORCED_ROUND("impl.LeaderElection", "round0"),
    ROUND_TERM("impl.LeaderElection$ConfAndTerm", "term"),
    STAGING_STATE("impl.LeaderStateImpl", "stagingState"),
    FOLLOWER_INFO_MAP("impl.LeaderStateImpl", "followerInfoMap"),
    FOLLOWERS_BY_ID("impl.LeaderStateImpl$FollowerInfoMap", "map"),
    CACHE("raftlog.segmented.SegmentedRaftLog", "cache"),
    CACHE_EVICTION("raftlog.segmented.SegmentedRaftLog", "cacheEviction");

    @SuppressWarnings("ImmutableEnumChecker") // not modified after construction
    private final Field field;

    PrivateField(String type, String name) {
        try {
            field = serverClass(type).getDeclaredField(name);
            field.setAccessible(true);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis is not supported: it lacks " + type + "." + name, e);
        }
    }

    /** Loads a class by its name within Ratis' server package, which the shaded jar relocates. */
    static Class<?> serverClass(String name) throws ClassNotFoundException {
        return Class.forName(RaftServer.class.getPackageName() + "." + name, false, RaftServer.class.getClassLoader());
    }

    /** Initializes this class, so that a missing field fails the start instead of an election. */
    static void resolveAll() {}

    Object of(Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read " + field, e);
        }
    }

    /** Also changes a final field; see {@link FinalFields}. */
    void set(Object owner, Object value) throws IllegalAccessException {
        field.set(owner, value);
    }
}
