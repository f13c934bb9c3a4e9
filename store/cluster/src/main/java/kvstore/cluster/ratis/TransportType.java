package kvstore.cluster.ratis;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** Plugs {@link Transport} into Ratis, whose configuration names this class. */
public final class TransportType implements RpcType {
    private static final String RECEIVER = Receiver.class.getName();
    private static final String NOTES = RaftMetadata.class.getName();

    /**
     * Returns the parameters of a transport. Ratis instantiates this class itself and passes them in.
     *
     * @param receiver receives the messages from the peers
     * @param notes the member's persistent state
     */
    public static Parameters with(Receiver receiver, RaftMetadata notes) {
        Parameters parameters = new Parameters();
        parameters.put(RECEIVER, receiver, Receiver.class);
        parameters.put(NOTES, notes, RaftMetadata.class);
        return parameters;
    }

    @Override
    public String name() {
        return TransportType.class.getName();
    }

    @Override
    public ServerFactory newFactory(Parameters parameters) {
        return new Factory(
                parameters.getNonNull(RECEIVER, Receiver.class), parameters.getNonNull(NOTES, RaftMetadata.class));
    }

    private record Factory(Receiver receiver, RaftMetadata notes) implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return new TransportType();
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return new Transport(server, receiver, notes);
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            Transport transport = Transport.of(server);
            DuplicateSenders.prepare(state, server.getId(), follower.getId());
            return new LogSender(
                    server,
                    state,
                    follower,
                    transport,
                    transport.orderOf(server.getMemberId().getGroupId()));
        }
    }
}
