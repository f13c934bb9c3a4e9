package kvstore.cli.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * The superclass of {@code kv} commands. It holds the context and adds the options {@code --help} and {@code
 * --version}. {@link #call} returns the exit status.
 */
@Command(mixinStandardHelpOptions = true, versionProvider = Version.class)
public abstract class Subcommand implements Callable<Integer> {
    protected final CommandContext context;

    protected Subcommand(CommandContext context) {
        this.context = context;
    }
}
