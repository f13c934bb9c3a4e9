package kvstore.cli.terminal;

/** The exit statuses of {@code kv}. */
public final class ExitStatus {
    public static final int DONE = 0;

    /** A key, or a planted bug that was searched for, was not found. */
    public static final int NOT_FOUND = 1;

    public static final int USAGE = 2;
    public static final int DAMAGED = 3;
    public static final int IO_ERROR = 4;

    /** A bug in the program. The launcher uses the same status when the build fails. */
    public static final int INTERNAL = 70;

    /** The command to run exists but cannot be executed, as in POSIX shells. */
    public static final int CANNOT_RUN = 126;

    /** The command to run was not found, as in POSIX shells. */
    public static final int NO_COMMAND = 127;

    /** The reader of the output has exited. POSIX shells report the same status for a process killed by SIGPIPE. */
    public static final int BROKEN_PIPE = 141;

    private ExitStatus() {}
}
