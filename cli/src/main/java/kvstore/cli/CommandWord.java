package kvstore.cli;

import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Finds the command name in the arguments before picocli parses them, so that only that command is set up. Setting up
 * all commands would take a third of a short command's run time.
 */
final class CommandWord {
    private CommandWord() {}

    /**
     * Returns the first argument that is neither an option nor an option's value. Empty if there is none, or if it
     * follows an unknown option, {@code --help} or {@code --version}.
     */
    static Optional<String> in(String[] arguments, CommandSpec root) {
        int index = skipOptions(arguments, root);
        return index < arguments.length && !arguments[index].startsWith("-")
                ? Optional.of(arguments[index])
                : Optional.empty();
    }

    /** Returns whether the arguments open the shell, in which case no command needs to be set up. */
    static boolean opensShell(String[] arguments, CommandSpec root) {
        return skipOptions(arguments, root) == arguments.length;
    }

    /**
     * Returns the index after the leading options and their values. Stops at an unknown option, {@code --help} or
     * {@code --version}. The index exceeds the number of arguments if the last option lacks its value.
     */
    private static int skipOptions(String[] arguments, CommandSpec root) {
        int index = 0;
        while (index < arguments.length && arguments[index].startsWith("-")) {
            String argument = arguments[index];
            int value = argument.indexOf('=');
            OptionSpec option = root.findOption(value < 0 ? argument : argument.substring(0, value));
            if (option == null || option.usageHelp() || option.versionHelp()) {
                break;
            }
            index += 1 + (value < 0 ? option.arity().min() : 0);
        }
        return index;
    }
}
