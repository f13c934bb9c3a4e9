package kvstore.admin.server;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.StoreFlags;
import kvstore.directory.TlsMarker;
import kvstore.io.Closing;
import kvstore.io.Disk;
import kvstore.net.link.Encryption;
import picocli.CommandLine.Option;

/** Keeps a single server or standby that has run with TLS from starting without it, until {@code --no-certs}. */
public final class TlsChoice {
    @Option(names = "--no-certs", description = "Disable TLS for a store that has used it, and ignore KV_CERTS.")
    public boolean noCerts;

    /**
     * Validates the encryption with which a server is about to start. Writes nothing.
     *
     * @throws IllegalArgumentException if the server must not start
     */
    public void check(CommandContext context, Encryption encryption) throws IOException {
        StoreFlags flags = context.flags();
        if (noCerts && flags.certs != null) {
            throw new IllegalArgumentException("--certs and --no-certs are mutually exclusive; use only one");
        }
        if (noCerts || encryption.certificates().isPresent()) {
            return;
        }
        if (TlsMarker.isIn(flags.directoryPath(), flags.storeOptions().disk())) {
            throw new IllegalArgumentException("the store in " + flags.directoryPath()
                    + " is protected by TLS; add --certs DIR, or --no-certs to allow unauthenticated access");
        }
        requireNoClientCertificates(context, encryption);
    }

    /** Rejects a start without TLS while KV_CERTS is set, because the user probably expects the variable to apply. */
    public static void requireNoClientCertificates(CommandContext context, Encryption encryption) {
        if (encryption.certificates().isEmpty()
                && !context.environment().setting(null, "KV_CERTS", "").isEmpty()) {
            throw new IllegalArgumentException("KV_CERTS applies only to clients; add --certs DIR with this server's"
                    + " certificates, or --no-certs to allow unauthenticated access");
        }
    }

    /**
     * Records the encryption in the directory of a store, whose lock excludes other servers.
     *
     * @return the store, which is closed if this fails
     */
    public KeyValueStore record(KeyValueStore store, StoreFlags flags, Encryption encryption) throws IOException {
        try {
            Path directory = flags.directoryPath();
            Disk disk = flags.storeOptions().disk();
            if (encryption.certificates().isPresent()) {
                TlsMarker.create(directory, disk);
            } else if (noCerts) {
                TlsMarker.delete(directory, disk);
            }
            return store;
        } catch (IOException | RuntimeException e) {
            Closing.after(e, store);
            throw e;
        }
    }
}
