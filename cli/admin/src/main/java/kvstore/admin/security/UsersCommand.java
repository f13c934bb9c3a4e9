package kvstore.admin.security;

import static kvstore.cli.command.FlagGroup.CLUSTER;

import java.io.IOException;
import java.time.Duration;
import kvstore.admin.cluster.command.ClusterCommand;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.CommandGroup;
import kvstore.cli.command.Confirmation;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.production.settings.SettingsClient;
import kvstore.production.users.Rights;
import kvstore.production.users.User;
import kvstore.production.users.Users;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv users add|list|set|password|remove}. */
@Command(
        name = "users",
        description = "Manages a cluster's users and their access to keys.",
        footer = {
            "",
            "The cluster must use TLS: see 'kv certs'. Changes take effect immediately, even",
            "on open connections. Without --connect, applies to the cluster in ./cluster.",
            "",
            "Example: kv users add shop --write shop: --read price:"
        })
@Uses(CLUSTER)
public final class UsersCommand extends CommandGroup {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private UsersCommand() {
        super("users needs a subcommand: kv users add NAME, list, set NAME, password NAME, or remove NAME");
    }

    public static CommandLine with(CommandContext context) {
        return new CommandLine(new UsersCommand())
                .addSubcommand("add", new Add(context))
                .addSubcommand("list", new ListAll(context))
                .addSubcommand("set", new SetRights(context))
                .addSubcommand("password", new Password(context))
                .addSubcommand("remove", new Remove(context));
    }

    private interface Work {
        void on(Users users) throws IOException;
    }

    private static int run(CommandContext context, Work work) throws IOException, InterruptedException {
        return ClusterCommand.nodes(context).ask(node -> {
            work.on(new Users(new SettingsClient(node)));
            return ExitStatus.DONE;
        });
    }

    private static void done(CommandContext context, String what) throws IOException {
        context.printDone(Escaping.visible(what));
    }

    @Command(
            name = "add",
            description = "Adds a user, and generates a password.",
            footer = {"", "Example: kv users add shop --write shop: --read price:"})
    @Uses(CLUSTER)
    static final class Add extends Subcommand {
        @Parameters(paramLabel = "NAME", description = "The user name.")
        String name = "";

        @Mixin
        RightsFlags rights = new RightsFlags();

        @Mixin
        NewPassword password = new NewPassword();

        @Mixin
        Confirmation.NotNeeded confirmation = new Confirmation.NotNeeded();

        Add(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException, InterruptedException {
            Rights wanted = rights.of(User.checkedName(name));
            return ClusterCommand.nodes(context).ask(node -> {
                if (node.status(TIMEOUT).getCertificateExpirySeconds() == 0) {
                    throw new IllegalArgumentException("users need a cluster with certificates,"
                            + " or their passwords would be sent unencrypted; see 'kv certs --help'");
                }
                SettingsClient settings = new SettingsClient(node);

                Users users = new Users(settings);
                if (!users.acceptsCertificates(name)) {
                    context.note("kv: an earlier user " + name + " was removed, so this one logs in only with a"
                            + " password; for a certificate, choose another name");
                }
                password.deliver(context, name, () -> users.add(wanted));
                return ExitStatus.DONE;
            });
        }
    }

    @Command(
            name = "list",
            description = "Lists all users and their permissions.",
            footer = {"", "Example: kv users list"})
    @Uses(CLUSTER)
    static final class ListAll extends Subcommand {
        ListAll(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException, InterruptedException {
            return run(context, users -> {
                for (User user : users.all()) {
                    context.out()
                            .println(Escaping.visible(
                                    user.rights().name() + " " + user.rights().describe()
                                            + (user.passwords().size() > 1 ? " (two passwords)" : "")));
                }
            });
        }
    }

    @Command(
            name = "set",
            description = "Replaces all permissions of a user.",
            footer = {"", "Example: kv users set shop --write shop: --read-all"})
    @Uses(CLUSTER)
    static final class SetRights extends Subcommand {
        @Parameters(paramLabel = "NAME", description = "The user name.")
        String name = "";

        @Mixin
        RightsFlags rights = new RightsFlags();

        SetRights(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException, InterruptedException {
            Rights wanted = rights.of(name);
            return run(context, users -> {
                users.set(wanted);
                done(context, name + " " + wanted.describe());
            });
        }
    }

    @Command(
            name = "password",
            description = "Rotates a password by generating a second one. When all clients use it, revoke the old"
                    + " one with --drop-old.",
            footer = {"", "Example: kv users password shop"})
    @Uses(CLUSTER)
    static final class Password extends Subcommand {
        @Parameters(paramLabel = "NAME", description = "The user name.")
        String name = "";

        @Option(names = "--drop-old", description = "Revoke the old password; only the newest stays valid.")
        boolean dropOld;

        @Mixin
        NewPassword password = new NewPassword();

        Password(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException, InterruptedException {
            return run(context, users -> {
                if (dropOld) {
                    users.dropOldPassword(name);
                    done(context, "Only the newest password of " + name + " is valid");
                } else {
                    password.deliver(context, name, () -> users.addPassword(name));
                    context.note("the old one remains valid until you run 'kv users password " + name + " --drop-old'");
                }
            });
        }
    }

    @Command(
            name = "remove",
            description =
                    "Removes a user, and permanently revokes all certificates for that name. The user's keys are kept.",
            footer = {"", "Example: kv users remove shop"})
    @Uses(CLUSTER)
    static final class Remove extends Subcommand {
        @Parameters(paramLabel = "NAME", description = "The user name.")
        String name = "";

        @Mixin
        Confirmation confirmation = new Confirmation();

        Remove(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException, InterruptedException {
            if (!confirmation.isGiven(
                    context,
                    "The passwords of " + Escaping.visible(name)
                            + " will be revoked, also for connected clients, and no"
                            + " certificate for that name will be accepted again")) {
                return ExitStatus.USAGE;
            }
            return run(context, users -> {
                users.remove(name);
                done(context, name + " was removed");
            });
        }
    }
}
