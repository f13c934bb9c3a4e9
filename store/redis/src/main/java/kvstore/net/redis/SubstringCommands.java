package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Set;
import kvstore.Limits;
import kvstore.net.redis.Command.Keys;

/**
 * {@code GETRANGE} and {@code SETRANGE}, which read and overwrite a part of a value. The store reads and writes the
 * whole value.
 */
final class SubstringCommands {
    /** Shared by all padding, so a large offset allocates almost nothing until the store has accepted the write. */
    private static final ByteString ZEROS = ByteString.copyFrom(new byte[64 << 10]);

    private SubstringCommands() {}

    static List<Command> all() {
        return List.of(
                new Command("getrange", 4, Set.of(Command.READS), Keys.FIRST, (words, session) -> getRange(words)),
                new Command(
                        "setrange",
                        4,
                        Set.of(Command.WRITES, "denyoom"),
                        Keys.FIRST,
                        (words, session) -> setRange(words)));
    }

    private static Action getRange(List<ByteString> words) {
        ByteString key = words.get(1);
        long start = CommandArguments.integer(words.get(2));
        long end = CommandArguments.integer(words.get(3));
        return Action.on(key, draft -> Answer.bulk(substring(draft.get(key).getValue(), start, end)));
    }

    /** Both offsets are inclusive, and count from the end of the value if they are negative. */
    private static ByteString substring(ByteString value, long start, long end) {
        if (start < 0 && end < start) {
            return ByteString.EMPTY;
        }
        long first = fromStart(start, value);
        long last = Math.min(fromStart(end, value), value.size() - 1L);
        return first > last ? ByteString.EMPTY : value.substring((int) first, (int) last + 1);
    }

    private static long fromStart(long offset, ByteString value) {
        return offset < 0 ? Math.max(0, value.size() + offset) : offset;
    }

    private static Action setRange(List<ByteString> words) {
        ByteString key = words.get(1);
        long offset = CommandArguments.integer(words.get(2));
        ByteString patch = words.get(3);
        if (offset < 0) {
            throw new CommandException("ERR offset is out of range");
        }
        if (!patch.isEmpty() && offset > Limits.MAX_VALUE_BYTES - patch.size()) {
            throw new CommandException("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
        }
        return Action.patch(key, draft -> {
            ByteString value = draft.get(key).getValue();
            if (!patch.isEmpty()) {
                value = overwrite(value, (int) offset, patch);
                draft.put(key, value, WriteBuffer.KEEP);
            }
            return Answer.integer(value.size());
        });
    }

    private static ByteString overwrite(ByteString value, int offset, ByteString patch) {
        ByteString head = value.substring(0, Math.min(offset, value.size()));
        ByteString tail = value.substring(Math.min(offset + patch.size(), value.size()));
        return head.concat(zeros(offset - head.size())).concat(patch).concat(tail);
    }

    private static ByteString zeros(int count) {
        ByteString zeros = ZEROS;
        while (zeros.size() < count) {
            zeros = zeros.concat(zeros);
        }
        return zeros.substring(0, count);
    }
}
