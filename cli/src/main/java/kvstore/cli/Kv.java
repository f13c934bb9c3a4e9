package kvstore.cli;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.StoreFlags;
import kvstore.cli.shell.ShellCommand;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Failures;
import kvstore.cli.terminal.HomePath;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Builds the picocli command tree and runs the selected command. */
public final class Kv {
    private Kv() {}

    /** Runs one command line and returns the exit status. Never throws and never exits the JVM. */
    public static int run(Environment environment, String... args) {
        StoreFlags flags = new StoreFlags(environment);
        CommandContext context = new CommandContext(environment, flags);
        try {
            requireUtf8(args);
            CommandLine commandLine = commandLine(context, args);
            int status = commandLine.execute(args);
            commandLine.getOut().flush();
            return flushed(context, status);
        } catch (RuntimeException | OutOfMemoryError e) {
            return Failures.report(environment.err(), e, flags.verbose);
        }
    }

    /** Java replaces bytes that are not UTF-8, so such an argument would name another key or file. */
    private static void requireUtf8(String[] arguments) {
        for (String argument : arguments) {
            if (argument.indexOf('\uFFFD') >= 0) {
                throw new IllegalArgumentException(
                        "'" + argument + "' is not UTF-8, so Java could not preserve its"
                                + " bytes; rename such a file, pass a key to 'kv import -' as key_b64, or pipe a value: kv put KEY -");
            }
        }
    }

    /** Flushes the output, even after a failure. A flush error is reported only if the command succeeded. */
    private static int flushed(CommandContext context, int status) {
        try {
            context.out().flush();
            return status;
        } catch (IOException e) {
            return status == ExitStatus.DONE
                    ? Failures.report(context.environment().err(), e, context.flags().verbose)
                    : status;
        }
    }

    /** Builds the tree with all commands. */
    public static CommandLine commandLine(CommandContext context) {
        return commandLine(context, new String[] {"--help"});
    }

    /**
     * Builds the tree with only the command that the arguments name, or with all commands, for suggestions, if none
     * matches. The shell needs no command.
     */
    private static CommandLine commandLine(CommandContext context, String[] arguments) {
        CommandLine root = new CommandLine(new ShellCommand(context));
        if (!CommandWord.opensShell(arguments, root.getCommandSpec())) {
            new Commands(context).addTo(root, CommandWord.in(arguments, root.getCommandSpec()));
        }

        HelpPages.arrange(root);

        Environment environment = context.environment();
        root.registerConverter(Path.class, path -> Path.of(HomePath.expand(path)));
        root.setExpandAtFiles(false); // a value may begin with @
        root.setAllowSubcommandsAsOptionParameters(true); // lets "sync" be an option value, as in --durability sync
        root.setOut(new PrintWriter(new OutputStreamWriter(environment.out(), StandardCharsets.UTF_8)));
        root.setErr(new PrintWriter(new OutputStreamWriter(environment.err(), StandardCharsets.UTF_8), true));
        root.setColorScheme(Help.defaultColorScheme(environment.showsColours() ? Ansi.ON : Ansi.OFF));
        root.setParameterExceptionHandler(new UsageErrors(context));
        root.setExitCodeExceptionMapper(Failures::status);
        root.setExecutionStrategy(parsed -> run(parsed, context));
        root.setExecutionExceptionHandler((failure, command, parsed) -> report(failure, context));
        return root;
    }

    private static int run(ParseResult parsed, CommandContext context) {
        IgnoredFlags.complaint(parsed).ifPresent(why -> {
            throw new ParameterException(parsed.subcommand().commandSpec().commandLine(), why);
        });
        for (String warning : IgnoredFlags.warnings(parsed, context.environment())) {
            context.note("kv: " + warning);
        }
        try {
            new RootGuard(context, parsed).check();
        } catch (IOException e) {
            return report(e, context);
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static int report(Exception failure, CommandContext context) {
        return Failures.report(context.environment().err(), failure, context.flags().verbose);
    }
}
