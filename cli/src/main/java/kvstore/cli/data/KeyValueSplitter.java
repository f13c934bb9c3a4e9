package kvstore.cli.data;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Separates a command's key and value from its options before picocli parses them. Picocli would take a value such as
 * {@code -h} for an option.
 *
 * <ol>
 *   <li>If the command's number of words is left without the store's options, those words are the key and the value.
 *   <li>Otherwise the key is the first word after any options, the value is the word after the key, and only options
 *       may follow.
 *   <li>After {@code --} nothing is an option. {@code --help} is one only if it stands alone.
 * </ol>
 */
public final class KeyValueSplitter implements IParameterPreprocessor {
    /** Added to the error for a missing word: an option may have been meant as a key. */
    static final String DASHES_HINT = "; put -- before a key that looks like an option";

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

    /** The arguments, separated. */
    private record Parts(List<String> options, List<String> words) {
        Parts() {
            this(new ArrayList<>(), new ArrayList<>());
        }
    }

    @Override
    public boolean preprocess(
            Stack<String> arguments, CommandSpec command, @Nullable ArgSpec none, Map<String, Object> information) {
        List<String> given = new ArrayList<>(arguments);
        Collections.reverse(given); // the top of the stack is the first argument
        Parts parts = optionsTakenOut(given, command);
        if (asksForHelp(parts.words(), command) && !given.contains(END_OF_OPTIONS)) {
            return false;
        }
        if (parts.words().size() != count) {
            parts = wordsInARow(given, command).orElse(parts);
        }
        arguments.clear();
        arguments.addAll(parts.words());
        arguments.add(0, END_OF_OPTIONS);
        arguments.addAll(0, parts.options());
        Collections.reverse(arguments);
        return false; // picocli parses the new arguments
    }

    private Parts optionsTakenOut(List<String> given, CommandSpec command) {
        Parts parts = new Parts();
        int at = 0;
        while (at < given.size()) {
            if (given.get(at).equals(END_OF_OPTIONS)) {
                parts.words().addAll(given.subList(at + 1, given.size()));
                break;
            }
            int length = optionLength(given, at, command);
            if (length == 0 && isWithItsValue(given.get(at), command)) {
                length = 1;
            }
            (length == 0 ? parts.words() : parts.options()).addAll(given.subList(at, at + Math.max(1, length)));
            at += Math.max(1, length);
        }
        return parts;
    }

    /** Rule 2; empty if there are too few words, or something else than options after them. */
    private Optional<Parts> wordsInARow(List<String> given, CommandSpec command) {
        int first = 0;
        while (first < given.size() && optionLength(given, first, command) > 0) {
            first += optionLength(given, first, command);
        }
        int end = first + count;
        if (end > given.size() || given.get(first).equals(END_OF_OPTIONS)) {
            return Optional.empty();
        }
        Parts after = optionsTakenOut(given.subList(end, given.size()), command);
        List<String> options = new ArrayList<>(given.subList(0, first));
        options.addAll(after.options());
        return after.words().isEmpty() ? Optional.of(new Parts(options, given.subList(first, end))) : Optional.empty();
    }

    /**
     * Returns how many arguments the store option at this position occupies, including its value; 0 if the argument is
     * not such an option.
     */
    private static int optionLength(List<String> given, int at, CommandSpec command) {
        String argument = given.get(at);
        int value = argument.indexOf('=');
        OptionSpec option = command.optionsMap().get(value < 0 ? argument : argument.substring(0, value));
        if (option == null || isHelp(option)) {
            return 0;
        }
        if (value >= 0 || option.arity().max() == 0) {
            return 1;
        }
        boolean hasValue = at + 1 < given.size() && !command.optionsMap().containsKey(given.get(at + 1));
        return hasValue ? 2 : 0;
    }

    /** Whether the argument is a short option with its value attached, as in {@code -dDIR}. */
    private static boolean isWithItsValue(String argument, CommandSpec command) {
        OptionSpec option = argument.length() > 2 ? command.optionsMap().get(argument.substring(0, 2)) : null;
        return option != null && option.arity().max() > 0;
    }

    /** {@code -h} alone asks for help only if the command needs more than one word. */
    private boolean asksForHelp(List<String> words, CommandSpec command) {
        OptionSpec option = words.size() == 1 ? command.optionsMap().get(words.get(0)) : null;
        return option != null && isHelp(option) && (count > 1 || words.get(0).startsWith("--"));
    }

    private static boolean isHelp(OptionSpec option) {
        return option.usageHelp() || option.versionHelp();
    }
}
