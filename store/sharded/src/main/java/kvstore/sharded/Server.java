package kvstore.sharded;

import kvstore.net.Address;

/**
 * One server of a sharded store.
 *
 * @param name determines which keys the server owns, and stays the same if its address changes
 * @param address the network address, such as {@code 127.0.0.1:7401}
 */
public record Server(String name, String address) {
    public Server {
        if (!isWord(name) || !isWord(address)) {
            throw new IllegalArgumentException(
                    "the name and the address of a server are words without spaces, commas and" + " equals signs: name="
                            + name + ", address=" + address);
        }
    }

    /**
     * Parses {@code name=host:port}, or {@code host:port}, in which case the address is also the name.
     *
     * @throws IllegalArgumentException if the text has neither form
     */
    public static Server parse(String text) {
        String trimmed = text.strip();
        int equals = trimmed.indexOf('=');
        String address = Address.parse(trimmed.substring(equals + 1)).toString();
        return new Server(equals < 0 ? address : trimmed.substring(0, equals), address);
    }

    private static boolean isWord(String text) {
        return !text.isEmpty() && text.chars().noneMatch(c -> c <= ' ' || c == ',' || c == '=');
    }

    @Override
    public String toString() {
        return name.equals(address) ? name : name + "=" + address;
    }
}
