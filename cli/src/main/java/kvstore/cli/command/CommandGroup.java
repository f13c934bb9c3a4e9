package kvstore.cli.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that only groups subcommands, such as {@code kv cluster}. Running it without one is a usage error. */
@Command(mixinStandardHelpOptions = true, versionProvider = Version.class)
public abstract class CommandGroup implements Callable<Integer> {
    private final String usageError;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    /** @param usageError the message for a missing subcommand; it should list the subcommands */
    protected CommandGroup(String usageError) {
        this.usageError = usageError;
    }

    @Override
    public final Integer call() {
        throw new ParameterException(spec.commandLine(), usageError);
    }
}
