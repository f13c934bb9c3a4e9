package kvstore.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.StoreFlags;
import kvstore.directory.FileNames;
import kvstore.io.OperatingSystem;
import kvstore.net.link.Certificates;
import kvstore.production.certs.CertificateDirectories;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * Refuses root's commands in another user's store, node, local cluster or CA. The owner could redirect root's reads and
 * writes with links, and could not use the files that root creates.
 */
final class RootGuard {
    /** The entries whose owner counts as well as the directory's, which may be shared, like a volume. */
    private static final List<String> MARKERS = List.of(
            FileNames.STORE, "NODE", FileNames.LOCK, CertificateDirectories.AUTHORITY + "/" + Certificates.AUTHORITIES);

    private static final int ROOT = 0;

    private final CommandContext context;
    private final ParseResult parsed;

    RootGuard(CommandContext context, ParseResult parsed) {
        this.context = context;
        this.parsed = parsed;
    }

    /** Throws if this process is root's, and must not run the command. */
    void check() throws IOException {
        if (OperatingSystem.isWindows() || !"root".equals(System.getProperty("user.name"))) {
            return;
        }
        for (Path path : paths()) {
            requireNoUsersLink(path.toAbsolutePath());
            if (Files.exists(path)) {
                requireRoots(path.toRealPath());
            }
        }
    }

    private static void requireRoots(Path path) throws IOException {
        boolean hasRootsFiles = false;
        for (String marker : MARKERS) {
            Path file = path.resolve(marker);
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                if (uidOf(file) != ROOT) {
                    throw refusal(file, "");
                }
                hasRootsFiles = true;
            }
        }
        if (uidOf(path) != ROOT) {
            throw refusal(path, hasRootsFiles ? "transfer root's files in it with 'chown -R', and then " : "");
        }
    }

    private static IOException refusal(Path path, String firstStep) throws IOException {
        String owner = Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).getName();
        String user = owner.matches("-?[0-9]+") ? "\\#" + Integer.toUnsignedString(uidOf(path)) : owner;
        return new IOException(path + " belongs to " + owner + ", and root does not work in another user's data; "
                + firstStep + "run the command with 'sudo -u " + user + "'");
    }

    private static void requireNoUsersLink(Path path) throws IOException {
        for (Path step = path; step != null; step = step.getParent()) {
            if (Files.isSymbolicLink(step) && Files.exists(step)) { // a cycle of links does not exist
                if (uidOf(step) != ROOT) {
                    throw new IOException(step + " is another user's link, which root does not follow; if you mean "
                            + step.toRealPath() + ", use that path");
                }
                requireNoUsersLink(step.resolveSibling(Files.readSymbolicLink(step)));
            }
        }
    }

    private static int uidOf(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns the data that the command opens. Even a read locks and recovers a store. */
    private List<Path> paths() {
        List<CommandLine> levels = parsed.asCommandLineList();
        if (levels.stream().anyMatch(level -> level.isUsageHelpRequested() || level.isVersionHelpRequested())) {
            return List.of();
        }
        String command = parsed.hasSubcommand() ? levels.get(1).getCommandName() : "shell";
        ParseResult last = levels.get(levels.size() - 1).getParseResult();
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
        return paths;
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
            return Optional.of("cluster");
        }
        boolean opensStore = IgnoredFlags.usesLocally(parsed, "--sharded");
        return opensStore && context.environment().variable("KV_CONNECT") == null
                ? Optional.of(flags.directory())
                : Optional.empty();
    }
}
