package kvstore.net;

import java.io.IOException;
import kvstore.net.v1.Failure;

/** Thrown when a server replies with a failure. The message comes from the server and suggests a remedy. */
public class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Failure.Reason reason;

    public RefusedException(Failure.Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Failure.Reason reason() {
        return reason;
    }
}
