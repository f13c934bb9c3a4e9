package kvstore.net.link;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Objects;

/** Checks whether a TCP port is open or in use. */
public final class PortProbe {
    private PortProbe() {}

    /** Connects to a port and disconnects immediately. */
    public static boolean isOpen(String host, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(HostResolver.SYSTEM.socketAddress(host, port, Timeouts.DNS), (int)
                    Timeouts.CONNECT_AT_ONCE.toMillis());
            return true;
        } catch (IOException unreachable) {
            return false;
        }
    }

    /**
     * Returns whether a bind failed because its port is in use. Only a translated message distinguishes that from a
     * forbidden port or another machine's address, so this binds a loopback port twice and compares the messages.
     */
    public static boolean isInUse(Throwable bindFailure) {
        try (Socket first = new Socket();
                Socket second = new Socket()) {
            first.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            try {
                second.bind(first.getLocalSocketAddress());
            } catch (BindException inUse) {
                return Objects.equals(inUse.getMessage(), bindFailure.getMessage());
            }
        } catch (IOException e) {
            bindFailure.addSuppressed(e);
        }
        return false;
    }
}
