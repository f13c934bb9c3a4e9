package kvstore.ports;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Allocates free ports for servers that need to know their port before they start. No port is returned twice: each
 * process reserves its own blocks by listening on the first port of each. The blocks lie below the ephemeral port
 * range.
 */
public final class FreePorts {
    private static final int LOWEST = 10_000;
    private static final int BLOCK = 250;
    private static final int BLOCKS = 88;
    private static final int TRIES = 1_000;

    /** The sockets that reserve this process's blocks. They stay open until it exits. */
    private static final List<ServerSocket> CLAIMS = new ArrayList<>();

    private static int next;
    private static int end;

    private FreePorts() {}

    /** Returns one free port. */
    public static int one() throws IOException {
        return firstOf(1);
    }

    /** Returns the first of {@code count} consecutive free ports. The count must be less than the block size. */
    public static synchronized int firstOf(int count) throws IOException {
        while (true) {
            if (next + count > end) {
                claimBlock();
            }
            int first = next;
            next += count;
            if (areFree(first, count)) {
                return first;
            }
        }
    }

    private static void claimBlock() throws IOException {
        for (int i = 0; i < TRIES; i++) {
            int first = LOWEST + BLOCK * ThreadLocalRandom.current().nextInt(BLOCKS);
            Optional<ServerSocket> claim = listen(first);
            if (claim.isPresent()) {
                CLAIMS.add(claim.get());
                next = first + 1;
                end = first + BLOCK;
                return;
            }
        }
        throw new IOException("no block of free ports from " + LOWEST + " on");
    }

    private static boolean areFree(int first, int count) throws IOException {
        for (int port = first; port < first + count; port++) {
            Optional<ServerSocket> free = listen(port);
            if (free.isEmpty()) {
                return false;
            }
            free.get().close();
        }
        return true;
    }

    private static Optional<ServerSocket> listen(int port) {
        try {
            return Optional.of(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
        } catch (IOException inUse) {
            return Optional.empty();
        }
    }
}
