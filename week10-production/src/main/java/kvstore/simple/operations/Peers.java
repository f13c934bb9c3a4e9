package kvstore.simple.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import kvstore.simple.server.Command;

/**
 * Authenticates the commands that a follower forwards to its leader, or a router to a node, as {@code FORWARD secret command…}. A follower
 * cannot send {@code AUTH}, because it stores only the hash of the password.
 */
public final class Peers {
    private static final String FORWARD = "FORWARD";

    private final byte[] secret;

    /** @param secret random, and known only to the nodes of one cluster */
    public Peers(String secret) {
        this.secret = secret.getBytes(UTF_8);
    }

    static boolean isForwarded(Command command) {
        return command.name().equals(FORWARD);
    }

    public Command wrap(Command command) {
        List<byte[]> words = new ArrayList<>(List.of(FORWARD.getBytes(UTF_8), secret));
        words.addAll(command.words());
        return new Command(words);
    }

    Command unwrap(Command command) {
        if (!MessageDigest.isEqual(secret, command.bytes(1))) {
            throw new IllegalArgumentException("only the nodes of this cluster may send " + FORWARD);
        }
        return new Command(command.words().subList(2, command.words().size()));
    }
}
