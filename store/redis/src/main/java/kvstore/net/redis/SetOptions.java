package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The options after {@code SET key value}. */
final class SetOptions {
    private boolean ifAbsent;
    private boolean ifPresent;
    private boolean returnsOld;
    private boolean keepsTtl;
    private @Nullable Expiry expiry;
    private ByteString time = ByteString.EMPTY;
    private long ttlMillis;

    private SetOptions() {}

    static SetOptions of(List<ByteString> words) {
        SetOptions options = new SetOptions();
        int at = 0;
        while (at < words.size()) {
            at += options.read(words, at);
        }
        // Parsed last, because an invalid option is reported before an invalid number.
        if (options.expiry != null) {
            options.ttlMillis = options.expiry.positive(options.time, "set");
        }
        return options;
    }

    /** Parses one option, and returns the number of words consumed. */
    private int read(List<ByteString> words, int at) {
        String word = CommandArguments.lower(words.get(at));
        switch (word) {
            case "nx" -> ifAbsent = allowed(!ifPresent);
            case "xx" -> ifPresent = allowed(!ifAbsent);
            case "get" -> returnsOld = true;
            case "keepttl" -> keepsTtl = allowed(expiry == null);
            case "ex", "px", "exat", "pxat" -> {
                allowed(!keepsTtl && expiry == null && at + 1 < words.size());
                expiry = Expiry.valueOf(word.toUpperCase(Locale.ROOT));
                time = words.get(at + 1);
                return 2;
            }
            default -> throw CommandException.syntax();
        }
        return 1;
    }

    private static boolean allowed(boolean condition) {
        if (!condition) {
            throw CommandException.syntax();
        }
        return true;
    }

    /** Whether the reply or the condition depends on the existing entry. */
    boolean mustRead() {
        return ifAbsent || ifPresent || returnsOld;
    }

    boolean returnsOld() {
        return returnsOld;
    }

    boolean allows(boolean present) {
        return present ? !ifAbsent : !ifPresent;
    }

    void set(WriteBuffer draft, ByteString key, ByteString value) {
        if (expiry == null) {
            draft.put(key, value, keepsTtl ? WriteBuffer.KEEP : WriteBuffer.FOR_EVER);
        } else {
            draft.putFor(key, value, ttlMillis);
        }
    }
}
