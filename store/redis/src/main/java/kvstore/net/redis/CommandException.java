package kvstore.net.redis;

/** A command error. Its message is sent to the client, and starts with an uppercase error code as in Redis. */
final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CommandException(String message) {
        // No stack trace, because clients can trigger this at any rate.
        super(message, null, false, false);
    }

    /** Returns the error reply. */
    Answer answer() {
        return Answer.error(String.valueOf(getMessage()));
    }

    static CommandException syntax() {
        return new CommandException("ERR syntax error");
    }

    static CommandException notAnInteger() {
        return new CommandException("ERR value is not an integer or out of range");
    }

    static CommandException wrongNumberOfArguments(String command) {
        return new CommandException("ERR wrong number of arguments for '" + command + "' command");
    }
}
