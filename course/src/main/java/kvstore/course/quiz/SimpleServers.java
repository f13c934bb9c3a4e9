package kvstore.course.quiz;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kvstore.simple.replication.ReplicaMain;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import kvstore.simple.sharding.Ring;
import kvstore.simple.sharding.RouterMain;

/** The servers of weeks 5 and 6, on simulated disks and connected in memory. */
final class SimpleServers {
    static final int ROUTER = 7540;
    static final List<Integer> SHARDS = List.of(7541, 7542);
    static final int NEW_SHARD = 7543;
    static final int PRIMARY = 7640;
    static final int STANDBY = 7641;

    private final Map<Integer, Handler> servers = new HashMap<>();
    private Predicate<Command> losesRequest = command -> false;
    private Predicate<Command> losesReply = command -> false;

    private SimpleServers() {}

    /** Returns a router for {@link #SHARDS}, and an empty server that has not joined. */
    static SimpleServers sharded() throws IOException {
        SimpleServers all = new SimpleServers();
        for (int port = SHARDS.get(0); port <= NEW_SHARD; port++) {
            all.servers.put(port, new Commands(EngineFixture.emptyStore()));
        }
        all.servers.put(ROUTER, RouterMain.inMemory(EngineFixture.emptyStore(), SHARDS, all::client));
        return all;
    }

    /** Returns a primary and its standby. The primary ships only while it waits for an acknowledgement. */
    static SimpleServers replicated() throws IOException {
        SimpleServers all = new SimpleServers();
        all.servers.put(PRIMARY, ReplicaMain.inMemory(EngineFixture.emptyStore(), STANDBY, all::client));
        all.servers.put(STANDBY, ReplicaMain.inMemory(EngineFixture.emptyStore(), 0, all::client));
        return all;
    }

    /** Returns the owner of a key among {@link #SHARDS}. */
    static int ownerOf(String key) {
        return new Ring(SHARDS).owner(EngineFixture.bytes(key));
    }

    void stop(int port) {
        servers.put(port, command -> {
            throw new IOException("cannot connect to port " + port);
        });
    }

    /** Selects the commands between servers that do not arrive. */
    void loseRequests(Predicate<Command> lost) {
        losesRequest = lost;
    }

    /** Selects the commands between servers that are executed, but not answered. */
    void loseReplies(Predicate<Command> lost) {
        losesReply = lost;
    }

    /** Executes a client's command, whose words are separated by spaces. */
    Reply run(int port, String line) throws IOException {
        return Replies.run(requireNonNull(servers.get(port)), line);
    }

    /** Executes a client's command, and observes its reply or its failure. */
    Observation observe(int port, String line) {
        return Replies.observe(requireNonNull(servers.get(port)), line, " on port " + port);
    }

    private Handler client(int port) {
        return command -> {
            if (losesRequest.test(command)) {
                throw new IOException("the request was lost");
            }
            Reply reply = requireNonNull(servers.get(port)).handle(command);
            if (losesReply.test(command)) {
                throw new IOException("the reply was lost");
            }
            return reply;
        };
    }
}
