package kvstore.admin.security;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.CommandGroup;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.io.RealDisk;
import kvstore.net.Claim;
import kvstore.production.certs.CertificateAuthority;
import kvstore.production.certs.CertificateDirectories;
import kvstore.production.users.User;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv certs create|user|renew}. */
@Command(
        name = "certs",
        description = "Creates TLS certificates for encryption and authentication.",
        footer = {
            "",
            "Run it on your own machine, and copy each directory to the machine that needs",
            "it. Nodes and clients select their directory with --certs. For a cluster on",
            "this machine, 'kv cluster start --secure' does all of this.",
            "",
            "Example: kv certs create 10.0.0.1 10.0.0.2 10.0.0.3"
        })
@Uses({})
public final class CertsCommand extends CommandGroup {
    private CertsCommand() {
        super("certs needs a subcommand: kv certs create HOST..., user NAME, or renew NAME");
    }

    public static CommandLine with(CommandContext context) {
        return new CommandLine(new CertsCommand())
                .addSubcommand("create", new Create(context))
                .addSubcommand("user", new ForUser(context))
                .addSubcommand("renew", new Renew(context));
    }

    /** Options shared by the three subcommands. */
    static final class Flags {
        private static final int MAX_DAYS = 7_300;

        @Option(names = "--dir", paramLabel = "DIR", description = "Directory of the certificates. Default ./certs.")
        Path directory = Path.of("certs");

        @Option(
                names = "--days",
                paramLabel = "N",
                description = "Validity of a certificate, in days. Default ${DEFAULT-VALUE}.")
        long days = CertificateAuthority.DEFAULT_VALIDITY.toDays();

        CertificateDirectories directories() {
            return new CertificateDirectories(directory, RealDisk.instance(), Clock.systemUTC());
        }

        Duration life() {
            if (days < 1 || days > MAX_DAYS) {
                throw new IllegalArgumentException("--days is a number from 1 to " + MAX_DAYS + ", not " + days);
            }
            return Duration.ofDays(days);
        }
    }

    private static void say(CommandContext context, Path directory, String what) throws IOException {
        context.out().println(String.format(Locale.ROOT, "%-22s %s", Escaping.visible(directory.toString()), what));
    }

    @Command(
            name = "create",
            description = "Creates a certificate for each machine. The first run also creates the certificate"
                    + " authority (CA) and the admin certificate.",
            footer = {"", "Example: kv certs create kv1.example.org,10.0.0.1 kv2.example.org,10.0.0.2"})
    @Uses({})
    static final class Create extends Subcommand {
        @Parameters(
                arity = "1..*",
                paramLabel = "HOST",
                description = "A machine's host name or IP address, or several, separated by commas.")
        List<String> machines = List.of();

        @Mixin
        Flags flags = new Flags();

        Create(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException {
            List<List<String>> all = machines.stream()
                    .map(hosts -> List.of(hosts.split(",", -1)))
                    .toList();
            all.forEach(CertificateDirectories::checkHosts);
            Duration life = flags.life();
            CertificateDirectories directories = flags.directories();
            boolean isNew = directories.begin();
            for (List<String> hosts : all) {
                say(context, directories.forNode(hosts, life), "for that machine: copy it there");
            }
            if (!directories.has(Claim.ADMIN.name())) {
                say(context, directories.forUser(Claim.ADMIN.name(), life), "for you");
            }
            if (isNew) {
                say(
                        context,
                        directories.of(CertificateDirectories.AUTHORITY),
                        "signs further certificates: never copy it to a node");
            }
            return ExitStatus.DONE;
        }
    }

    @Command(
            name = "user",
            description = "Creates a client certificate, with which a user logs in instead of a password.",
            footer = {"", "Example: kv certs user shop"})
    @Uses({})
    static final class ForUser extends Subcommand {
        @Parameters(paramLabel = "NAME", description = "The user name, as in 'kv users add'.")
        String name = "";

        @Mixin
        Flags flags = new Flags();

        ForUser(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException {
            CertificateDirectories directories = flags.directories();
            if (directories.has(User.checkedName(name))) {
                throw new IllegalArgumentException(
                        "there is " + directories.of(name) + " already; 'kv certs renew " + name + "' renews it");
            }
            say(context, directories.forUser(name, flags.life()), "for that user; 'kv users' says what it may do");
            return ExitStatus.DONE;
        }
    }

    @Command(
            name = "renew",
            description = "Renews a certificate. The old one stays valid until it expires.",
            footer = {"", "Example: kv certs renew 10.0.0.2"})
    @Uses({})
    static final class Renew extends Subcommand {
        @Parameters(
                paramLabel = "NAME",
                description = "Name of the certificate's directory: a host, a user, or" + " admin.")
        String name = "";

        @Mixin
        Flags flags = new Flags();

        Renew(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException {
            say(
                    context,
                    flags.directories().renew(name, flags.life()),
                    "copy it over the old one; it is in use within a minute");
            return ExitStatus.DONE;
        }
    }
}
