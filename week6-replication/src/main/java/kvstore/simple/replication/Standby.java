package kvstore.simple.replication;

import java.io.IOException;
import java.util.function.IntFunction;
import kvstore.simple.replication.ReplicaLog.Role;
import kvstore.simple.replication.ReplicaLog.State;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;

/**
 * The receiving side of replication. Each form of {@code REPLICATE} is answered with the standby's durable position,
 * which acknowledges all changes up to it. One lock ensures that no change is accepted after a promotion.
 *
 * <pre>
 * REPLICATE epoch                      requests the position only
 * REPLICATE epoch position key         a delete
 * REPLICATE epoch position key value   a put
 * </pre>
 */
final class Standby {
    static final Reply FENCED = new Reply.Failure("FENCED this primary was replaced; use its standby");

    private final ReplicaLog log;
    private final IntFunction<Handler> peers;

    Standby(ReplicaLog log, IntFunction<Handler> peers) {
        this.log = log;
        this.peers = peers;
    }

    synchronized Reply replicate(Command command) throws IOException {
        State state = log.state();
        long epoch = command.number(1);
        return state.role() == Role.STANDBY && epoch == state.epoch() ? apply(command) : checkEpoch(epoch, state);
    }

    /** Appends the command's change if it is the next one, so that a duplicate or a gap has no effect. */
    private Reply apply(Command command) throws IOException {
        // exercise week6/simple-ship
        if (command.arguments() > 1 && command.number(2) == log.position() + 1) {
            log.append(command.bytes(3), command.arguments() > 3 ? command.bytes(4) : null);
        }
        return new Reply.Int(log.position());
        // exercise ends
    }

    /**
     * Answers a primary that this replica does not follow. An older epoch is fenced. Only an empty standby adopts a
     * newer epoch, because any other log may contain changes that the new primary lacks.
     */
    private Reply checkEpoch(long epoch, State state) throws IOException {
        // exercise week6/simple-epochs
        if (epoch < state.epoch()) {
            return FENCED;
        }
        if (state.role() != Role.STANDBY || log.position() > 0) {
            return new Reply.Failure("ERR only an empty standby can follow a new primary");
        }
        log.save(new State(Role.STANDBY, epoch, ReplicaLog.NO_STANDBY));
        return new Reply.Int(0);
        // exercise ends
    }

    /** Becomes the primary of the next epoch, and returns that epoch. A new standby, if any, must adopt it first. */
    synchronized long promote(int standbyPort) throws IOException {
        // exercise week6/simple-epochs
        State state = log.state();
        if (state.role() != Role.STANDBY) {
            throw new IllegalArgumentException("only a standby can be promoted: role=" + state.role());
        }
        long epoch = state.epoch() + 1;
        if (standbyPort != ReplicaLog.NO_STANDBY) {
            peers.apply(standbyPort).handle(Command.of("REPLICATE", epoch)).as(Reply.Int.class);
        }
        log.save(new State(Role.PRIMARY, epoch, standbyPort));
        return epoch;
        // exercise ends
    }
}
