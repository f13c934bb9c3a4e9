package kvstore.cli;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cli.shell.ShellWords;
import kvstore.cli.terminal.Environment;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Reports the {@link kvstore.cli.command.StoreFlags} that a command would ignore, because the parser accepts them for
 * every command. Some are rejected, with an alternative. All others that are not among the {@link HandledFlags} cause a
 * warning, because released command lines must keep working. Environment variables are not reported, because they may be
 * meant for other commands.
 */
final class IgnoredFlags {
    private static final Map<String, Map<String, String>> INSTEAD = Map.of(
            "bench",
            Map.of(
                    "--engine", "use --stores to select the stores",
                    "--data", "it creates and deletes temporary stores; --in sets their location",
                    "--durability", "each of its workloads has its own",
                    "--memtable-size", "--memtable sets it in MiB, for all stores",
                    "--cache-size", "--cache sets it in MiB, for all stores",
                    "--compaction", "use compare instead"),
            "compare",
            Map.of(
                    "--engine", "use --engines to select the engines, such as --engines lsm,leveled",
                    "--data", "it creates and deletes temporary stores; --in sets their location"),
            "service",
            Stream.of(
                            "--data",
                            "--engine",
                            "--durability",
                            "--memtable-size",
                            "--cache-size",
                            "--compression",
                            "--compaction")
                    .collect(
                            Collectors.toMap(
                                    flag -> flag,
                                    flag ->
                                            "the node's options are in /etc/kvstore/node.conf, and its data in /var/lib/kvstore")),
            "learn run",
            Stream.of("--engine", "--durability", "--memtable-size", "--cache-size", "--compression", "--compaction")
                    .collect(Collectors.toMap(
                            flag -> flag,
                            flag -> "its processes use simple-leveled with fixed settings; leave it out")),
            "gym",
            Map.of("--data", "--into names the directory of its files"),
            "crash-lab",
            Map.of(
                    "--data", "its disk is in memory, and your store is not touched; leave it out",
                    "--durability", "each scenario has its own; --scenario unforced is the one for mode os",
                    "--memtable-size",
                            "memtables are as small as they can be; --scenario memtable fills one after the other",
                    "--cache-size", "caches do not survive a power cut; leave it out",
                    "--compression", "leveled uses its default, lz4; leave it out",
                    "--compaction", "leveled uses its default strategy; --scenario compactions compacts frequently"));

    /**
     * Commands that use no store or create their own. Commands that need a store's files reject {@code --connect}
     * later, when they request the directory.
     */
    private static final Set<String> WITHOUT_SERVER = Set.of(
            "bench",
            "completion",
            "crash-lab",
            "follow",
            "gym",
            "learn",
            "promote",
            "quiz",
            "raft",
            "serve",
            "service",
            "simulate",
            "site");

    private static final Set<String> OF_THE_SERVER = Set.of(
            "--engine", "--create", "--durability", "--memtable-size", "--cache-size", "--compression", "--compaction");

    /** The commands that can run the student's code. */
    private static final Set<String> WITH_MINE = Set.of(
            "shell",
            "put",
            "get",
            "delete",
            "scan",
            "count",
            "explain",
            "stats",
            "import",
            "export",
            "verify",
            "inspect",
            "flush",
            "compact",
            "sync",
            "checkpoint",
            "compare",
            "crash-lab",
            "serve",
            "gym",
            "raft",
            "raft start",
            "raft node",
            "learn run");

    /** The options that apply to any output, and {@code --mine}, which is either used or rejected. */
    private static final Set<String> WITHOUT_WARNING = Set.of("--plain", "--verbose", "--help", "--version", "--mine");

    /** The commands that ignore KV_CONNECT. */
    private static final Set<String> CONNECT_ONLY_BY_FLAG = Set.of("compare", "view");

    private IgnoredFlags() {}

    /** Returns a warning for each global option that the command accepts, but ignores. */
    static List<String> warnings(ParseResult parsed, Environment environment) {
        String command = parsed.hasSubcommand() ? fullName(parsed.subcommand()) : "shell";
        List<String> given = given(parsed);
        boolean connected = given.contains("--connect")
                || (environment.variable("KV_CONNECT") != null
                        && !given.contains("--data")
                        && !given.contains("--mine")
                        && !CONNECT_ONLY_BY_FLAG.contains(command));
        List<String> warnings = new ArrayList<>();
        for (String flag : new LinkedHashSet<>(given)) {
            if (isGlobal(flag, parsed)
                    && !WITHOUT_WARNING.contains(flag)
                    && !HandledFlags.of(command, connected).contains(flag)) {
                String condition = connected ? " when it connects to a server" : " without --connect";
                warnings.add(flag + " has no effect on 'kv " + command + "'"
                        + (HandledFlags.of(command, !connected).contains(flag) ? condition : "") + "; leave it out");
            }
        }
        return warnings;
    }

    private static boolean isGlobal(String flag, ParseResult root) {
        OptionSpec option = root.commandSpec().findOption(flag);
        return option != null && (option.scopeType() == CommandLine.ScopeType.INHERIT || root.hasMatchedOption(flag));
    }

    /** Returns the error message for the first flag that the command would ignore, if any. */
    static Optional<String> complaint(ParseResult parsed) {
        if (!parsed.hasSubcommand()) {
            return Optional.empty();
        }
        String command = parsed.subcommand().commandSpec().name();
        List<String> given = given(parsed);
        if (given.contains("--mine") && !acceptsMine(parsed.subcommand())) {
            return Optional.of(
                    "--mine is for the shell, commands such as put and get, serve, compare, crash-lab, gym, learn run,"
                            + " the Raft simulator, raft start and raft node; leave it out");
        }
        if (given.contains("--sharded") && command.equals("compare")) {
            return Optional.of(
                    "--sharded is not for " + command + ", which needs one server or a cluster; leave it out");
        }
        if (given.contains("--connect")) {
            return complaintOfConnected(command, given);
        }
        Map<String, String> instead =
                INSTEAD.getOrDefault(command, INSTEAD.getOrDefault(fullName(parsed.subcommand()), Map.of()));
        return given.stream()
                .filter(instead::containsKey)
                .findFirst()
                .map(flag -> flag + " is not for " + command + ": " + instead.get(flag));
    }

    private static boolean acceptsMine(ParseResult command) {
        String name = command.commandSpec().name();
        if (command.hasSubcommand()) {
            return name.equals("explain") || WITH_MINE.contains(fullName(command));
        }
        return WITH_MINE.contains(name) || ShellWords.verb(name).isPresent();
    }

    /** Returns a command's name with that of its subcommand, such as {@code raft start}. */
    private static String fullName(ParseResult command) {
        return command.commandSpec().name() + (command.hasSubcommand() ? " " + fullName(command.subcommand()) : "");
    }

    private static Optional<String> complaintOfConnected(String command, List<String> given) {
        if (WITHOUT_SERVER.contains(command)) {
            return Optional.of("--connect is not for " + command + ", which only runs locally; leave it out");
        }
        if (command.equals("compare")) {
            return Optional.empty(); // compare also creates local stores, so the store flags apply
        }
        return given.stream()
                .filter(OF_THE_SERVER::contains)
                .findFirst()
                .map(flag -> flag + " cannot be used with --connect: the server controls this setting");
    }

    /** Returns the options given at any level: before the command, after it, or after a subcommand. */
    private static List<String> given(ParseResult parsed) {
        return parsed.asCommandLineList().stream()
                .map(CommandLine::getParseResult)
                .flatMap(part -> part.matchedOptions().stream())
                .map(OptionSpec::longestName)
                .toList();
    }
}
