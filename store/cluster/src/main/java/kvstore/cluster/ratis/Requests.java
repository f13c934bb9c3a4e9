package kvstore.cluster.ratis;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.jspecify.annotations.Nullable;

/** Builds the requests that a member submits to its own group, as a Ratis client. Thread-safe. */
final class Requests {
    private final RaftGroupId group;
    private final RaftPeerId member;
    private final ClientId sender = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();

    Requests(RaftGroupId group, RaftPeerId member) {
        this.group = group;
        this.member = member;
    }

    RaftClientRequest write(Message entry) {
        return RaftClientRequest.newBuilder()
                .setClientId(sender)
                .setServerId(member)
                .setGroupId(group)
                .setCallId(calls.incrementAndGet())
                .setMessage(entry)
                .setType(RaftClientRequest.writeRequestType())
                .build();
    }

    SetConfigurationRequest members(SetConfigurationRequest.Arguments wanted) {
        return new SetConfigurationRequest(sender, member, group, calls.incrementAndGet(), wanted);
    }

    /** @param next the new leader, or {@code null} to step down and let an election decide */
    TransferLeadershipRequest leader(@Nullable RaftPeerId next, long millis) {
        return new TransferLeadershipRequest(sender, member, group, calls.incrementAndGet(), next, millis);
    }

    static void check(RaftClientReply reply) throws IOException {
        if (reply.getException() != null) {
            throw reply.getException();
        }
    }
}
