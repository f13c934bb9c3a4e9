package kvstore.cli.shell;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.IOException;
import java.util.concurrent.Callable;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Version;
import picocli.CommandLine.Command;

/** {@code kv shell}. */
@Command(
        name = "shell",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = "Opens the interactive shell, like kv without a command.")
@Uses(STORE)
public final class OpenShellCommand implements Callable<Integer> {
    private final CommandContext context;

    public OpenShellCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        return new ShellCommand(context).call();
    }
}
