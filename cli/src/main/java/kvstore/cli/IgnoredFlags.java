package kvstore.cli;

import static kvstore.cli.command.FlagGroup.isIn;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kvstore.cli.command.FlagGroup;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.command.Uses.Rejected;
import kvstore.cli.terminal.Environment;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Reports the global options that a command would ignore, according to its {@link Uses} declaration. Environment
 * variables are not reported, because they may be meant for other commands.
 */
final class IgnoredFlags {
    /** The selected command and its subcommands, outermost first; only the root if no command was named. */
    private final List<CommandLine> path;

    /** The global options given at any level: before the command, after it, or after a subcommand. */
    private final Set<String> given = new LinkedHashSet<>();

    private IgnoredFlags(ParseResult parsed) {
        List<CommandLine> levels = parsed.asCommandLineList();
        path = parsed.hasSubcommand() ? levels.subList(1, levels.size()) : levels;
        for (CommandLine level : levels) {
            for (OptionSpec option : level.getParseResult().matchedOptions()) {
                if ((level.getParent() == null || option.inherited()) && !option.usageHelp() && !option.versionHelp()) {
                    given.add(option.longestName());
                }
            }
        }
    }

    /** Returns the error message for the first global option that the command rejects, if any. */
    static Optional<String> complaint(ParseResult parsed) {
        return parsed.hasSubcommand() ? new IgnoredFlags(parsed).firstRejection() : Optional.empty();
    }

    /** Returns a warning for each global option that the command accepts, but ignores. */
    static List<String> warnings(ParseResult parsed, Environment environment) {
        IgnoredFlags flags = new IgnoredFlags(parsed);
        boolean connected = flags.isConnected(environment);
        List<String> warnings = new ArrayList<>();
        for (String flag : flags.given) {
            if (!flags.isUsed(flag, connected)) {
                String command =
                        parsed.hasSubcommand() ? flags.last().getCommandSpec().qualifiedName() : "kv shell";
                String condition = connected ? " when it connects to a server" : " without --connect";
                warnings.add(flag + " has no effect on '" + command + "'"
                        + (flags.isUsed(flag, !connected) ? condition : "") + "; leave it out");
            }
        }
        return warnings;
    }

    /** Returns whether the command uses a global option when it runs without a server. */
    static boolean usesLocally(ParseResult parsed, String flag) {
        return new IgnoredFlags(parsed).isUsed(flag, false);
    }

    private Optional<String> firstRejection() {
        if (given.contains("--mine") && !isUsed("--mine", false)) {
            return Optional.of(
                    "--mine is for the shell, commands such as put and get, serve, compare, crash-lab, gym, learn run,"
                            + " the Raft simulator, raft start and raft node; leave it out");
        }
        if (given.contains("--sharded") && connect() == Connect.BESIDE_LOCAL_STORES) {
            return Optional.of(
                    "--sharded is not for " + name() + ", which needs one server or a cluster; leave it out");
        }
        return given.contains("--connect") ? rejectionWithServer() : declaredRejection();
    }

    private Optional<String> rejectionWithServer() {
        if (connect() == Connect.NEVER) {
            return Optional.of("--connect is not for " + name() + ", which only runs locally; leave it out");
        }
        for (String flag : given) {
            if (connect() != Connect.BESIDE_LOCAL_STORES && isIn(flag, true, FlagGroup.SETTINGS)) {
                return Optional.of(flag + " cannot be used with --connect: the server controls this setting");
            }
        }
        return Optional.empty();
    }

    private Optional<String> declaredRejection() {
        for (String flag : given) {
            for (CommandLine level : path) {
                for (Rejected rejected : declarationOf(level).rejects()) {
                    if (isIn(flag, false, rejected.flags())) {
                        return Optional.of(flag + " is not for " + name() + ": " + rejected.advice());
                    }
                }
            }
        }
        return Optional.empty();
    }

    private boolean isConnected(Environment environment) {
        return given.contains("--connect")
                || (environment.variable("KV_CONNECT") != null
                        && !given.contains("--data")
                        && !given.contains("--mine")
                        && connect() == Connect.BY_FLAG_OR_VARIABLE);
    }

    private boolean isUsed(String flag, boolean connected) {
        Uses uses = declarationOf(last());
        return isIn(flag, connected, FlagGroup.OUTPUT)
                || isIn(flag, connected, uses.value())
                || isIn(flag, connected, connected ? uses.connected() : uses.local());
    }

    private String name() {
        return path.get(0).getCommandName();
    }

    private Connect connect() {
        return declarationOf(path.get(0)).connect();
    }

    private CommandLine last() {
        return path.getLast();
    }

    private static Uses declarationOf(CommandLine command) {
        Uses uses = command.getCommandSpec().userObject().getClass().getAnnotation(Uses.class);
        return uses == null ? Undeclared.class.getAnnotation(Uses.class) : uses;
    }

    /** The declaration for commands of modules that do not depend on {@code cli}, and so cannot read its options. */
    @Uses({})
    private interface Undeclared {}
}
