package kvstore.cli.coordination;

import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Ends the options of {@code kv lock} at the first word of its command, by inserting {@code --}. Picocli can only end
 * them at the lock's name, which options may follow.
 */
final class CommandSplitter implements IParameterPreprocessor {
    private static final String END_OF_OPTIONS = "--";

    @Override
    public boolean preprocess(
            Stack<String> arguments, CommandSpec command, @Nullable ArgSpec none, Map<String, Object> information) {
        boolean hasName = false;
        int at = arguments.size() - 1; // the top of the stack is the first argument
        while (at >= 0 && !arguments.get(at).equals(END_OF_OPTIONS)) {
            if (!arguments.get(at).startsWith("-")) {
                if (hasName) {
                    arguments.add(at + 1, END_OF_OPTIONS);
                    break;
                }
                hasName = true;
            }
            OptionSpec option = command.optionsMap().get(arguments.get(at));
            at -= 1 + (option == null ? 0 : option.arity().min());
        }
        return false; // picocli parses the new arguments
    }
}
