package kvstore.admin.replication;

import static kvstore.cli.command.FlagGroup.LISTENER;
import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.LOGIN;
import static kvstore.cli.command.FlagGroup.SETTINGS;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import kvstore.admin.server.HangupHandler;
import kvstore.admin.server.PlaintextGuard;
import kvstore.admin.server.ServeCommand;
import kvstore.admin.server.ServerFlags;
import kvstore.admin.server.TlsChoice;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.DefaultPort;
import kvstore.cli.command.ShutdownHook;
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
import kvstore.net.link.Authentication;
import kvstore.net.link.Certificates;
import kvstore.replication.Following;
import kvstore.replication.LeaderLink;
import kvstore.replication.RemoteLeader;
import kvstore.replication.Standby;
import kvstore.replication.StandbyService;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv follow ADDRESS}. */
@Command(
        name = "follow",
        description = "Replicates a server's store as a standby, until Ctrl-C.",
        footer = {
            "",
            "For example: kv follow 127.0.0.1:7401 --data copy",
            "After a restart, replication resumes where it stopped. If the server is lost, fail over with"
                    + " 'kv promote --data copy', which makes the replica an independent store.",
            "Losing the server can lose its last writes; 'kv serve --sync-standbys 1' prevents this."
        })
@Uses(
        value = {LOCATION, SETTINGS, LISTENER, LOGIN},
        connect = Connect.NEVER)
public final class FollowCommand extends Subcommand {
    @Parameters(paramLabel = "ADDRESS", description = "The server to follow, such as 127.0.0.1:7401.")
    String leader = "";

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Serve reads, which may be stale, on this port; 0 for any free port. Without it, the"
                    + " replica serves no clients.")
    @Nullable
    Integer port;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description = "With --port: the bind address. Default ${DEFAULT-VALUE}.")
    String host = "127.0.0.1";

    @Option(
            names = "--keep-changes",
            paramLabel = "SIZE",
            description = "Size of the replication backlog, kept for standbys that follow this one after a"
                    + " promotion. Default ${DEFAULT-VALUE}.")
    String keepChanges = "256MB";

    @Mixin
    PlaintextGuard plaintext = new PlaintextGuard();

    @Mixin
    TlsChoice tls = new TlsChoice();

    public FollowCommand(CommandContext context) {
        super(context);
    }

    @Override
    @SuppressWarnings("try") // some resources are never referenced in the body
    public Integer call() throws IOException, InterruptedException {
        if (port != null) {
            ServeCommand.checkPort("--port", port);
        }
        context.flags().tuning.useServerDefaults();
        Login login = tls.noCerts ? Login.NONE : context.flags().login();
        tls.check(context, login.encryption());
        Optional<Certificates> certificates = login.encryption().certificates();
        if (port != null) {
            plaintext.check(context.flags(), host, login.encryption());
        }
        if (port != null && certificates.isPresent()) {
            certificates.get().checkForServer();
            ServerFlags.keepHostOnReload(login.encryption(), host);
        }
        try (HangupHandler hangup = HangupHandler.install(
                        login.encryption(), context.environment().terminals(), line -> context.note("kv: " + line));
                RemoteLeader link = new RemoteLeader(DefaultPort.addedTo(leader), login);
                Standby standby = open(link, login);
                Following following = new Following(standby, link);
                Reads reads = port == null ? null : serve(standby, following, new Address(host, port), login);
                ShutdownHook ignored = ShutdownHook.closes(
                        () -> closeInOrder(reads, following, standby),
                        context.environment().err());
                StandbyDisplay display = new StandbyDisplay(context.environment(), following::progress)) {
            String directory = Escaping.visible(context.flags().directory());
            context.out()
                    .println(context.flags()
                            .style()
                            .following(
                                    directory,
                                    link.address(),
                                    reads == null ? "" : reads.server().address()));
            context.out().flush();
            following.run();
        }
        return ExitStatus.DONE;
    }

    private Standby open(LeaderLink link, Login login) throws IOException {
        long keepBytes = ByteSize.parse(keepChanges);
        return Standby.open(
                tls.record(context.openHere(), context.flags(), login.encryption()),
                context.flags().directoryPath(),
                context.flags().storeOptions(),
                keepBytes,
                link,
                () -> UUID.randomUUID().getMostSignificantBits());
    }

    private Reads serve(Standby standby, Following following, Address address, Login login) throws IOException {
        ServedStore copy = ServedStore.ofReplica(standby.store(), StandbyService.ENGINE);
        StandbyService service = new StandbyService(copy, leader, following::progress);
        try {
            return new Reads(
                    KvServer.start(service, address, Authentication.ofSingleServer(Protection.of(login.encryption()))),
                    copy);
        } catch (IOException | RuntimeException | Error e) {
            try (copy) {
                throw e;
            }
        }
    }

    /** The server for reads from the standby, and the store that it serves. */
    private record Reads(KvServer server, ServedStore copy) implements Closeable {
        @Override
        public void close() throws IOException {
            try (copy;
                    server) {
                return;
            }
        }
    }

    private static void closeInOrder(@Nullable Reads reads, Following following, Standby standby) throws IOException {
        try (standby;
                following;
                reads) {
            return;
        }
    }
}
