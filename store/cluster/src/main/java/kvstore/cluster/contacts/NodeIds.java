package kvstore.cluster.contacts;

import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Converts between a node's name, such as {@code n1}, and its ID. The ID adds a random suffix and is never reused: a
 * node that lost its data must not return with the identity that acknowledged that data.
 */
public final class NodeIds {
    private static final char SEPARATOR = '-';

    private NodeIds() {}

    public static String newId(String name) {
        return name
                + SEPARATOR
                + String.format(Locale.ROOT, "%06x", ThreadLocalRandom.current().nextInt(1 << 24));
    }

    public static String nameOf(String id) {
        int end = id.lastIndexOf(SEPARATOR);
        return end < 0 ? id : id.substring(0, end);
    }
}
