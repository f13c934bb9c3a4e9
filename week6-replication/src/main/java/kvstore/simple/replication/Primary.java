package kvstore.simple.replication;

import java.io.IOException;
import java.util.function.IntFunction;
import kvstore.Reader;
import kvstore.simple.KeyValue;
import kvstore.simple.replication.ReplicaLog.Role;
import kvstore.simple.replication.ReplicaLog.State;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;

/** The sending side of replication. It executes commands locally, and ships the logged changes to its standby. */
final class Primary implements Handler {
    private final ReplicaLog log;
    private final Commands commands;
    private final IntFunction<Handler> peers;

    private volatile boolean waitsForStandby = true;

    Primary(Reader data, ReplicaLog log, IntFunction<Handler> peers) {
        this.log = log;
        this.commands = new Commands(data, log::append);
        this.peers = peers;
    }

    void waitForStandby(boolean waits) {
        waitsForStandby = waits;
    }

    @Override
    public Reply handle(Command command) throws IOException {
        return waitsForStandby ? handleAcknowledged(command) : commands.handle(command);
    }

    /**
     * Executes a command, and replies only when the standby has the log up to that point. A read waits too: it may have
     * seen a change that a failover would lose, or this primary may have been replaced.
     */
    private Reply handleAcknowledged(Command command) throws IOException {
        // exercise week6/simple-acks
        Reply reply = commands.handle(command);
        try {
            ship();
        } catch (IOException e) {
            String outcome = command.isRead() ? "the read is unconfirmed" : "the write is in doubt";
            throw new IOException(outcome + ": " + e.getMessage(), e);
        }
        return reply;
        // exercise ends
    }

    /** Returns when the standby, if there is one, has all changes that were logged before this call. */
    synchronized void ship() throws IOException {
        State state = log.state();
        if (state.standbyPort() != ReplicaLog.NO_STANDBY) {
            shipUpTo(log.position(), state.epoch());
        }
    }

    /** Requests the standby's position, and sends the changes that it lacks. */
    private void shipUpTo(long target, long epoch) throws IOException {
        // exercise week6/simple-ship
        long acknowledged = send(Command.of("REPLICATE", epoch));
        while (acknowledged < target) {
            long next = acknowledged + 1;
            KeyValue change = log.read(next);
            Command command = change.value() == null
                    ? Command.of("REPLICATE", epoch, next, change.key())
                    : Command.of("REPLICATE", epoch, next, change.key(), change.value());
            acknowledged = send(command);
        }
        // exercise ends
    }

    /** Sends a command to the standby, and returns the standby's position. */
    private long send(Command command) throws IOException {
        State state = log.state();
        Reply reply = state.role() == Role.FENCED
                ? Standby.FENCED
                : peers.apply(state.standbyPort()).handle(command);
        // A standby can be ahead only if this primary has lost data.
        if (reply.equals(Standby.FENCED) || reply.as(Reply.Int.class).value() > log.position()) {
            fence(state);
            throw new IOException("this primary is fenced; use port " + state.standbyPort());
        }
        return reply.as(Reply.Int.class).value();
    }

    /** Changes the role to {@code FENCED}, durably, and keeps the rest of the state. */
    private void fence(State state) throws IOException {
        // exercise week6/simple-epochs
        log.save(new State(Role.FENCED, state.epoch(), state.standbyPort()));
        // exercise ends
    }
}
