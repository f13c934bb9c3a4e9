package kvstore.net.link;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import kvstore.net.Address;

/** Helpers for blocking TCP sockets, as used by the Raft transport with one thread per connection. */
public final class Sockets {
    private Sockets() {}

    /** Connects to the current or last known address of a host. The timeout also limits the wait for DNS. */
    public static Socket connect(Address to, Duration timeout) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(resolve(to, timeout), (int) timeout.toMillis());
            socket.setTcpNoDelay(true);
            return socket;
        } catch (IOException | RuntimeException | Error e) {
            try (socket) {
                throw e;
            }
        }
    }

    static InetSocketAddress resolve(Address address, Duration timeout) throws IOException {
        return HostResolver.SYSTEM.socketAddress(address.host(), address.port(), timeout);
    }

    /** Listens with {@code SO_REUSEADDR}, so that a restarted server can bind its port immediately. */
    public static ServerSocket listen(Address at) throws IOException {
        ServerSocket socket = new ServerSocket();
        try {
            socket.setReuseAddress(true);
            socket.bind(Address.toListenOn(at.host(), at.port()));
            return socket;
        } catch (IOException | RuntimeException | Error e) {
            try (socket) {
                throw e;
            }
        }
    }

    /** Returns the loopback address with this port. */
    public static Address loopback(int port) {
        return new Address(InetAddress.getLoopbackAddress().getHostAddress(), port);
    }

    /** Returns the local address that the system would use to reach another address. Sends no packets. */
    public static InetAddress sourceFor(Address other) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(resolve(other, Timeouts.DNS));
            return socket.getLocalAddress();
        }
    }
}
