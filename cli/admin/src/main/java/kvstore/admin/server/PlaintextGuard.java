package kvstore.admin.server;

import kvstore.cli.command.StoreFlags;
import kvstore.net.Address;
import kvstore.net.link.Encryption;
import picocli.CommandLine.Option;

/** Keeps a server without TLS on the loopback interface, unless {@code --insecure} is given. */
public final class PlaintextGuard {
    @Option(
            names = "--insecure",
            description = "Without --certs: listen beyond loopback, and give full access to any client that can reach"
                    + " the machine.")
    boolean insecure;

    public boolean isDisabled(StoreFlags flags) {
        return insecure || flags.insecure;
    }

    /**
     * Validates a host at which a server is about to listen, or which it advertises.
     *
     * @throws IllegalArgumentException if the server must not start
     */
    public void check(StoreFlags flags, String host, Encryption encryption) {
        if (encryption.certificates().isEmpty()) {
            requireLoopback(flags, host);
        }
    }

    /** Like {@link #check}, for a server that is known to have no certificates. */
    public void requireLoopback(StoreFlags flags, String host) {
        if (!isDisabled(flags) && !new Address(host, 0).isOnlyHere()) {
            throw new IllegalArgumentException("without certificates, any client that reaches " + host
                    + " can read and change everything; add --certs DIR (see 'kv certs create'), or --insecure");
        }
    }
}
