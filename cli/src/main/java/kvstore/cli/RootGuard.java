package kvstore.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.StoreFlags;
import kvstore.cli.terminal.RootAccess;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * Refuses root's commands in another user's store, node, local cluster or CA. The owner could redirect root's reads and
 * writes with links, and could not use the files that root creates.
 */
final class RootGuard {
    private final CommandContext context;
    private final ParseResult parsed;

    RootGuard(CommandContext context, ParseResult parsed) {
        this.context = context;
        this.parsed = parsed;
    }

    /** Throws if this process is root's, and must not run the command. */
    void check() throws IOException {
        if (RootAccess.applies()) {
            for (Path path : paths()) {
                RootAccess.checkData(path);
            }
        }
    }

    /** Returns the data that the command opens. */
    private List<Path> paths() {
        List<CommandLine> levels = parsed.asCommandLineList();
        if (levels.stream().anyMatch(level -> level.isUsageHelpRequested() || level.isVersionHelpRequested())) {
            return List.of();
        }
        String command = parsed.hasSubcommand() ? levels.get(1).getCommandName() : "shell";
        ParseResult last = levels.getLast().getParseResult();
        List<Path> paths = new ArrayList<>();
        switch (command) {
            case "certs" -> paths.add(last.matchedOptionValue("--dir", Path.of("certs")));
            case "cluster" -> paths.addAll(last.matchedOptionValue("--from", List.<Path>of()));
            case "checkpoint", "doctor", "inspect" ->
                last.matchedPositionals()
                        .forEach(named -> paths.add(Path.of(named.stringValues().get(0))));
            default -> {}
        }
        if (!command.equals("doctor") || paths.isEmpty()) {
            dataDirectory(command).filter(text -> !text.isEmpty()).map(Path::of).ifPresent(paths::add);
        }
        return List.copyOf(paths);
    }

    private Optional<String> dataDirectory(String command) {
        StoreFlags flags = context.flags();
        if (flags.connect != null || !IgnoredFlags.usesLocally(parsed, "--data")) {
            return Optional.empty();
        }
        if (flags.data != null || flags.mine) {
            return Optional.ofNullable(flags.data);
        }
        if (List.of("cluster", "users", "backup", "restore", "etcd").contains(command)) {
            return Optional.empty(); // ClusterCommand checks ./cluster, which only some of their calls use
        }
        boolean opensStore = IgnoredFlags.usesLocally(parsed, "--sharded");
        return opensStore && context.environment().variable("KV_CONNECT") == null
                ? Optional.of(flags.directory())
                : Optional.empty();
    }
}
