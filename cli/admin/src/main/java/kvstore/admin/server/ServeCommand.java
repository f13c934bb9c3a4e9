package kvstore.admin.server;

import static kvstore.cli.command.FlagGroup.LISTENER;
import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.MINE;
import static kvstore.cli.command.FlagGroup.SETTINGS;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Engines;
import kvstore.cli.command.ShutdownHook;
import kvstore.cli.command.StoreFlags;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.net.Address;
import kvstore.net.KvServer;
import kvstore.net.Login;
import kvstore.net.Protection;
import kvstore.net.ServedStore;
import kvstore.net.StoreService;
import kvstore.net.link.Authentication;
import kvstore.net.redis.RedisServer;
import kvstore.net.server.QuorumReads;
import kvstore.replication.LeaderOptions;
import kvstore.replication.LeadingStore;
import kvstore.replication.ReplicationEndpoint;
import kvstore.replication.Succession;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kv serve}. */
@Command(
        name = "serve",
        description = "Serves the store to network clients, until Ctrl-C.",
        footer = {
            "",
            "Commands and the shell use it with --connect:",
            "  kv --connect 127.0.0.1:7401 get KEY",
            "With --redis-port 6379, redis-cli and Redis client libraries can connect too.",
            "",
            "With --certs, clients need TLS and the admin's or a node's certificate, and later starts need --certs"
                    + " or --no-certs. Without it, every client has full access, and a --host beyond loopback needs"
                    + " --insecure."
        })
@Uses(
        value = {LOCATION, SETTINGS, LISTENER, MINE},
        connect = Connect.NEVER)
public final class ServeCommand extends Subcommand {
    private static final int LARGEST_PORT = 65_535;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The client port; 0 for any free port. Default ${DEFAULT-VALUE}.")
    int port = 7401;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description = "The bind address; 0.0.0.0 for all interfaces. Default ${DEFAULT-VALUE}.")
    String host = "127.0.0.1";

    @Option(
            names = "--redis-port",
            paramLabel = "PORT",
            description = "The port for Redis clients, such as redis-cli; 0 for any free port. Default: none.")
    @Nullable
    Integer redisPort;

    @Option(
            names = "--sync-standbys",
            paramLabel = "N",
            description = "Synchronous replication: acknowledge a write only when N standbys also have it on disk."
                    + " Default 0.")
    int syncStandbys;

    @Option(
            names = "--quorum-reads",
            description = "With --sync-standbys: serve a read only after that many standbys confirm that they"
                    + " still follow this server.")
    boolean quorumReads;

    @Option(
            names = "--keep-changes",
            paramLabel = "SIZE",
            description = "Size of the replication backlog, kept for disconnected standbys. Default ${DEFAULT-VALUE}.")
    String keepChanges = "1GB";

    @Mixin
    ServerFlags serverFlags = new ServerFlags();

    @Mixin
    TlsChoice tls = new TlsChoice();

    public ServeCommand(CommandContext context) {
        super(context);
    }

    @Override
    @SuppressWarnings("try") // the shutdown hook is never referenced in the body
    public Integer call() throws IOException {
        checkPort("--port", port);
        if (redisPort != null) {
            checkPort("--redis-port", redisPort);
        }
        StoreFlags flags = context.flags();
        flags.tuning.useServerDefaults();
        serverFlags.setUpLog();
        Protection protection = Protection.of(serverFlags.encryption(Optional.ofNullable(flags.certs)));
        tls.check(context, protection.encryption());
        serverFlags.plaintext.check(flags, host, protection.encryption());
        ServerFlags.keepHostOnReload(protection.encryption(), host);
        String directory = Escaping.visible(flags.directoryPath().toString());
        if (quorumReads && syncStandbys == 0) {
            throw new IllegalArgumentException("--quorum-reads needs --sync-standbys N, with at least 1");
        }
        LeaderOptions leading = LeaderOptions.defaults()
                .withKeepBytes(ByteSize.parse(keepChanges))
                .withConfirmations(syncStandbys);
        try (HangupHandler hangup = serverFlags.reloadOnHangup(context, protection.encryption());
                LeadingStore store = LeadingStore.open(
                        tls.record(context.openStoreOrShard(), flags, protection.encryption()),
                        flags.directoryPath(),
                        flags.storeOptions(),
                        leading);
                ServedStore local = new ServedStore(
                        store, Engines.label(context.engine().name()), flags.directoryPath(), flags.storeOptions());
                ReplicationEndpoint standbys = new ReplicationEndpoint(store);
                KvServer server = KvServer.start(
                        service(local, store),
                        new Address(host, port),
                        Authentication.ofSingleServer(protection),
                        standbys);
                RedisServer redis = redisPort == null
                        ? null
                        : RedisServer.start(service(local, store), host, redisPort, protection);
                Succession succession = new Succession(store, server.address(), Login.of(protection.encryption()));
                ShutdownHook ignored = ShutdownHook.closes(
                        () -> end(directory, () -> closeInOrder(redis, server, standbys, local, store)),
                        context.environment().err())) {
            serverFlags.warnOfDangers(context, host, protection.encryption());
            LoopbackName.warning(host, "--host").ifPresent(warning -> serverFlags.warn(context, warning));
            Systemd.notifyReady(context);
            serverFlags.say(
                    context,
                    redis == null
                            ? flags.style().serving(directory, server.address())
                            : flags.style().serving(directory, server.address(), redis.address()));
            waitForever();
        }
        return ExitStatus.DONE;
    }

    private StoreService service(ServedStore local, LeadingStore store) {
        return quorumReads ? new QuorumReads(local, store::confirmLead) : local;
    }

    public static void checkPort(String option, int port) {
        if (port < 0 || port > LARGEST_PORT) {
            throw new IllegalArgumentException(option + " is a number from 0 to " + LARGEST_PORT + ", not " + port);
        }
    }

    /** Logs the start and end of shutdown, so that the log shows whether the server stopped cleanly. */
    private void end(String directory, Closeable all) throws IOException {
        context.note("kv: shutting down; completing the requests in flight");
        all.close();
        context.note("kv: closed " + directory);
    }

    /** Stops accepting requests, drains those in flight, then closes the store. */
    private static void closeInOrder(
            @Nullable RedisServer redis,
            KvServer server,
            ReplicationEndpoint standbys,
            ServedStore service,
            KeyValueStore store)
            throws IOException {
        try (store;
                service;
                server;
                standbys;
                redis) {
            return;
        }
    }

    /** Blocks until the JVM shuts down or the thread is interrupted. */
    private static void waitForever() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
