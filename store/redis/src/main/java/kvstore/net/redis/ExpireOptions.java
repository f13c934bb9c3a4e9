package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The options after {@code EXPIRE key seconds}, which make the new TTL conditional. */
final class ExpireOptions {
    private enum Option {
        /** Only if the key has no TTL. */
        NX,
        /** Only if the key has a TTL. */
        XX,
        /** Only if the new TTL is longer. */
        GT,
        /** Only if the new TTL is shorter. */
        LT
    }

    private final Set<Option> options = EnumSet.noneOf(Option.class);

    private ExpireOptions() {}

    static ExpireOptions of(List<ByteString> words) {
        ExpireOptions read = new ExpireOptions();
        for (ByteString word : words) {
            read.options.add(option(word));
        }
        if (read.options.contains(Option.NX) && read.options.size() > 1) {
            throw new CommandException("ERR NX and XX, GT or LT options at the same time are not compatible");
        }
        if (read.options.contains(Option.GT) && read.options.contains(Option.LT)) {
            throw new CommandException("ERR GT and LT options at the same time are not compatible");
        }
        return read;
    }

    private static Option option(ByteString word) {
        try {
            return Option.valueOf(CommandArguments.lower(word).toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new CommandException("ERR Unsupported option " + CommandTable.quoted(word, word.size()));
        }
    }

    boolean isEmpty() {
        return options.isEmpty();
    }

    /** @param oldMillis the current TTL; 0 means none, which compares as infinite */
    boolean allow(long oldMillis, long newMillis) {
        boolean forEver = oldMillis == 0;
        boolean refused = (options.contains(Option.NX) && !forEver)
                || (options.contains(Option.XX) && forEver)
                || (options.contains(Option.GT) && (forEver || newMillis <= oldMillis))
                || (options.contains(Option.LT) && !forEver && newMillis >= oldMillis);
        return !refused;
    }
}
