package kvstore.net;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown when the connection to a server is lost or cannot be established. */
public class ConnectionLostException extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean sent;

    public ConnectionLostException(String message, boolean sent, @Nullable Throwable cause) {
        super(message, cause);
        this.sent = sent;
    }

    /** Returns whether the request may have reached the server. If not, it was not executed. */
    public boolean sent() {
        return sent;
    }
}
