package kvstore.cli.terminal;

import java.io.IOException;

/** Signals a broken pipe: the reader closed the output early, as {@code head} does. It needs no message. */
public final class OutputClosedException extends IOException {
    private static final long serialVersionUID = 1L;

    OutputClosedException(IOException cause) {
        super("the reader of standard output has gone away", cause);
    }
}
