package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;

/** The commands between {@code MULTI} and {@code EXEC}. */
final class Transaction {
    private final List<List<ByteString>> commands = new ArrayList<>();
    private long bytes;
    private boolean broken;

    /** @throws CommandException if the transaction becomes too large */
    void add(List<ByteString> command, long maxBytes) {
        bytes += CommandDecoder.bytes(command);
        if (bytes > maxBytes) {
            commands.clear();
            breakOff();
            throw new CommandException("ERR a transaction has at most " + maxBytes + " bytes here; use several");
        }
        commands.add(command);
    }

    long bytes() {
        return commands.isEmpty() ? 0 : bytes;
    }

    List<List<ByteString>> commands() {
        return commands;
    }

    /** Marks the transaction as failed after a rejected command, so that {@code EXEC} aborts. */
    void breakOff() {
        broken = true;
    }

    boolean isBroken() {
        return broken;
    }
}
