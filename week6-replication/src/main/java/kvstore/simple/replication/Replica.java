package kvstore.simple.replication;

import java.io.IOException;
import java.util.function.IntFunction;
import kvstore.KeyValueStore;
import kvstore.simple.replication.ReplicaLog.Role;
import kvstore.simple.replication.ReplicaLog.State;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import kvstore.simple.server.Server;

/** Dispatches each command according to the replica's current role. */
final class Replica implements Handler {
    private final ReplicaLog log;
    private final Primary primary;
    private final Standby standby;
    private final Commands readOnly;

    /** @param peers returns the client for a port */
    Replica(KeyValueStore store, int standbyPort, IntFunction<Handler> peers) throws IOException {
        this.log = new ReplicaLog(store, standbyPort);
        this.primary = new Primary(store, log, peers);
        this.standby = new Standby(log, peers);
        this.readOnly = new Commands(store, (key, value) -> {
            throw new IllegalArgumentException("a standby is read-only; write to the primary, or send PROMOTE");
        });
    }

    @Override
    public Reply handle(Command command) throws IOException {
        State state = log.state();
        return switch (command.name()) {
            case "PING" -> readOnly.handle(command);
            case "ROLE" -> new Reply.Status(state.role() + " epoch=" + state.epoch() + " position=" + log.position());
            case "REPLICATE" -> standby.replicate(command);
            case "PROMOTE" -> {
                int port = command.arguments() == 0 ? ReplicaLog.NO_STANDBY : command.number(1, 1, Server.MAX_PORT);
                yield new Reply.Int(standby.promote(port));
            }
            case "ACKS" -> {
                primary.waitForStandby(command.number(1, 0, 1) == 1);
                yield Reply.ok();
            }
            default ->
                switch (state.role()) {
                    case PRIMARY -> primary.handle(command);
                    case STANDBY -> readOnly.handle(command);
                    case FENCED -> Standby.FENCED;
                };
        };
    }

    /** Called periodically, so that the standby also receives the changes for which no client waits. */
    void tick() throws IOException {
        if (log.state().role() == Role.PRIMARY) {
            primary.ship();
        }
    }
}
