package kvstore.simple.raft;

import java.io.IOException;
import kvstore.simple.server.Client;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;

/** Sends a follower's command to the leader. Week 10 supplies its own, because the leader then requires a login. */
@FunctionalInterface
public interface Forwarder {
    Reply forward(int leaderPort, Command command) throws IOException;

    /** Sends the command unchanged, on a new connection. */
    static Reply send(int leaderPort, Command command) throws IOException {
        try (Client client = new Client(leaderPort)) {
            return client.handle(command);
        }
    }
}
