package kvstore.net.redis;

import com.google.protobuf.ByteString;

/** The forms of an expiry argument: seconds or milliseconds, relative or as a Unix time. */
enum Expiry {
    EX(1000, false),
    PX(1, false),
    EXAT(1000, true),
    PXAT(1, true);

    private final int unitMillis;
    private final boolean ofTheClock;

    Expiry(int unitMillis, boolean ofTheClock) {
        this.unitMillis = unitMillis;
        this.ofTheClock = ofTheClock;
    }

    /**
     * Converts a positive argument to a TTL in milliseconds, which is 0 or negative if the time has passed.
     *
     * @param command the command name for the error message
     * @throws CommandException if the argument is not an integer, not positive, or too large
     */
    long positive(ByteString number, String command) {
        long given = CommandArguments.integer(number);
        if (given <= 0) {
            throw invalid(command);
        }
        return fromNow(given, command);
    }

    /** Like {@link #positive}, but also accepts zero and negative arguments. */
    long any(ByteString number, String command) {
        return fromNow(CommandArguments.integer(number), command);
    }

    private long fromNow(long given, String command) {
        long now = System.currentTimeMillis();
        try {
            long millis = Math.multiplyExact(given, unitMillis);
            // Redis stores the absolute deadline, so that must not overflow either.
            long deadline = ofTheClock ? millis : Math.addExact(millis, now);
            return Math.max(0, deadline) - now; // any deadline before 1970 has passed, however far back
        } catch (ArithmeticException e) {
            throw invalid(command);
        }
    }

    private static CommandException invalid(String command) {
        return new CommandException("ERR invalid expire time in '" + command + "' command");
    }
}
