package kvstore.outages;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.programs.PrivateNetwork;

/** A minimal DNS server (RFC 1035) that resolves {@code kv1} to {@code kv9} to the hosts of a {@link PrivateNetwork}. */
final class NameServer {
    static final int PORT = 53;

    private static final int HEADER_BYTES = 12;
    private static final int MAX_MESSAGE_BYTES = 512;
    private static final short NO_ERROR = (short) 0x8580;
    private static final short NO_SUCH_NAME = (short) 0x8583;
    private static final short POINTER_TO_QUESTION = (short) 0xC00C;
    private static final int TYPE_A_CLASS_IN = 0x0001_0001;

    private static final Map<Integer, String> CHANGED_ADDRESSES = new ConcurrentHashMap<>();

    private NameServer() {}

    static String nameOf(int host) {
        return "kv" + host;
    }

    static void changeAddress(int host, String address) {
        CHANGED_ADDRESSES.put(host, address);
    }

    /** Serves until this JVM exits, which must run on the switch. */
    static void start() throws IOException {
        DatagramSocket socket = new DatagramSocket(PORT, InetAddress.getByName(PrivateNetwork.SWITCH_ADDRESS));
        Thread thread = new Thread(() -> serve(socket), "name-server");
        thread.setDaemon(true);
        thread.start();
    }

    private static void serve(DatagramSocket socket) {
        try (socket) {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[MAX_MESSAGE_BYTES], MAX_MESSAGE_BYTES);
                socket.receive(packet);
                packet.setLength(respond(packet.getData()));
                socket.send(packet);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Overwrites a query with its response, and returns the new length. */
    private static int respond(byte[] query) throws IOException {
        String name = new String(query, HEADER_BYTES + 1, query[HEADER_BYTES], US_ASCII);
        ByteBuffer message = ByteBuffer.wrap(query).position(HEADER_BYTES);
        for (int label = message.get(); label > 0; label = message.get()) {
            message.position(message.position() + label);
        }
        boolean exists = name.matches("kv[1-9]");
        boolean hasRecord = message.getInt() == TYPE_A_CLASS_IN && exists;
        message.putShort(2, exists ? NO_ERROR : NO_SUCH_NAME);
        message.putShort(6, (short) (hasRecord ? 1 : 0)).putInt(8, 0); // the record counts
        if (hasRecord) {
            int host = name.charAt(2) - '0';
            byte[] address = InetAddress.getByName(CHANGED_ADDRESSES.getOrDefault(host, PrivateNetwork.addressOf(host)))
                    .getAddress();
            message.putShort(POINTER_TO_QUESTION).putInt(TYPE_A_CLASS_IN).putInt(0); // no TTL
            message.putShort((short) address.length).put(address);
        }
        return message.position();
    }
}
