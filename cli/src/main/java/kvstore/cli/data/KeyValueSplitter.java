package kvstore.cli.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import kvstore.cli.terminal.OptionWord;
import kvstore.cli.terminal.Suggestion;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Separates a command's key and value from its options before picocli parses them. Picocli would reject a value such as
 * {@code -hello} as an unknown option.
 *
 * <ol>
 *   <li>Before {@code --}, an option is never a key or a value, so it cannot take the place of an empty shell variable.
 *       Neither is a mistyped one. The value {@code -} means {@code --stdin}.
 *   <li>After {@code --}, every argument is a key or a value.
 *   <li>Help is shown only if nothing else is asked for, because status 0 must mean that the operation has run.
 * </ol>
 */
public final class KeyValueSplitter implements IParameterPreprocessor {
    /** Added to the error for a missing word: an option may have been meant as a key. */
    static final String DASHES_HINT = "; put -- before a key or value that looks like an option";

    private static final String END_OF_OPTIONS = "--";

    private final int count;

    private KeyValueSplitter(int count) {
        this.count = count;
    }

    /**
     * Wraps a command.
     *
     * @param count 1 if it takes a key, 2 if it takes a key and a value
     */
    public static CommandLine taking(int count, Object command) {
        CommandLine line = new CommandLine(command);
        line.getCommandSpec().preprocessor(new KeyValueSplitter(count));
        return line;
    }

    @Override
    public boolean preprocess(
            Stack<String> arguments, CommandSpec command, @Nullable ArgSpec none, Map<String, Object> information) {
        List<String> options = new ArrayList<>();
        List<String> words = new ArrayList<>();
        while (!arguments.isEmpty() && !arguments.peek().equals(END_OF_OPTIONS)) {
            String argument = arguments.pop();
            OptionSpec option = command.optionsMap().get(argument);
            if (option != null) {
                options.add(argument);
                if (option.arity().max() > 0) {
                    options.add(valueOf(option, arguments, command));
                }
            } else if (isOptionWithValue(argument, command)) {
                options.add(argument);
            } else if (count == 2 && words.size() == 1 && argument.equals("-")) {
                options.add(KeyAndValue.STDIN);
            } else {
                rejectUnknownOption(argument, command);
                words.add(argument);
            }
        }
        if (!arguments.isEmpty()) {
            arguments.pop();
            words.addAll(arguments.reversed()); // the top of the stack is the first argument
        }
        for (String option : options) {
            rejectAmbiguousHelp(option, words, command);
        }
        arguments.clear();
        arguments.addAll(words.reversed());
        arguments.add(END_OF_OPTIONS);
        arguments.addAll(options.reversed());
        return false; // picocli parses the new arguments
    }

    private static void rejectUnknownOption(String argument, CommandSpec command) {
        String name = OptionWord.nameOf(argument);
        boolean lacksDash = name.length() > 2 && command.optionsMap().containsKey("-" + name);
        if (OptionWord.is(argument) || lacksDash) {
            List<String> known = command.optionsMap().keySet().stream()
                    .filter(OptionWord::is)
                    .toList();
            throw new ParameterException(
                    command.commandLine(),
                    "unknown option '" + name + "'"
                            + Suggestion.nearest(name, known)
                                    .map(best -> " (did you mean " + best + "?)")
                                    .orElse("")
                            + DASHES_HINT);
        }
    }

    private static String valueOf(OptionSpec option, Stack<String> arguments, CommandSpec command) {
        if (arguments.isEmpty() || command.optionsMap().containsKey(arguments.peek())) {
            throw new MissingParameterException(command.commandLine(), List.of(option), "");
        }
        return arguments.pop();
    }

    /** Returns whether the argument has the form {@code --data=DIR} or {@code -dDIR}. */
    private static boolean isOptionWithValue(String argument, CommandSpec command) {
        int equals = argument.indexOf('=');
        if (equals > 0 && command.optionsMap().containsKey(argument.substring(0, equals))) {
            return true;
        }
        OptionSpec option = argument.length() > 2 ? command.optionsMap().get(argument.substring(0, 2)) : null;
        return option != null && option.arity().max() > 0;
    }

    /** In {@code kv get -h}, a person wants help and a script wants a key, so the help accompanies a usage error. */
    private void rejectAmbiguousHelp(String name, List<String> words, CommandSpec command) {
        OptionSpec option = command.optionsMap().get(name);
        boolean isHelp = option != null && (option.usageHelp() || option.versionHelp());
        if (isHelp && (!words.isEmpty() || (count == 1 && !name.startsWith("--")))) {
            CommandLine line = command.commandLine();
            line.usage(line.getErr(), CommandLine.Help.Ansi.OFF);
            throw new ParameterException(line, name + " is an option, so nothing was done" + DASHES_HINT);
        }
    }
}
