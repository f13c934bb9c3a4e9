package kvstore.net.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import kvstore.net.link.Failures;
import kvstore.net.v1.Failure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maps store failures to Redis errors, with the prefixes by which clients classify them. */
final class RedisErrors {
    private static final Logger LOG = LoggerFactory.getLogger(RedisErrors.class);

    private RedisErrors() {}

    /** Logs an unexpected failure, and returns the reply to the commands that it has ended. */
    static Answer internal(Throwable failure) {
        LOG.warn("a command of a Redis client failed for an unknown reason; please report it", failure);
        return Answer.error("ERR internal error; the log of the server has the details");
    }

    static CommandException of(Failure failure) {
        String kind = switch (failure.getReason()) {
            case UNAVAILABLE, SNAPSHOT_GONE -> "TRYAGAIN ";
            case WRITES_STOPPED, DISK_FULL -> "MISCONF ";
            case DENIED -> "NOPERM ";
            case INVALID -> Failures.isCrossSlot(failure) ? "CROSSSLOT " : "ERR ";
            default -> "ERR ";
        };
        return of(kind, failure.getMessage());
    }

    static CommandException of(String kind, String message) {
        // Errors are written as one byte per character, so encode the message as UTF-8 first.
        return new CommandException(kind + new String(message.getBytes(UTF_8), ISO_8859_1));
    }

    static CommandException of(Throwable failure) {
        Throwable cause = Failures.unwrap(failure);
        return cause instanceof CommandException refusal ? refusal : of(Failures.of(cause));
    }
}
