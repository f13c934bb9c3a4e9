package kvstore.cli;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import kvstore.cli.command.CommandContext;
import kvstore.cli.launch.Launcher;
import kvstore.cli.shell.ShellWords;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Suggestion;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.MutuallyExclusiveArgsException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports a command-line parse error in one line, with a suggestion where possible. */
final class UsageErrors implements IParameterExceptionHandler {
    private final CommandContext context;

    UsageErrors(CommandContext context) {
        this.context = context;
    }

    @Override
    public int handleParseException(ParameterException mistake, String[] args) {
        CommandLine command = mistake.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        context.environment()
                .err()
                .println("kv: " + Escaping.visible(sentence(mistake, command)) + " (see " + name + " --help)");
        return ExitStatus.USAGE;
    }

    private static String sentence(ParameterException mistake, CommandLine command) {
        if (mistake instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            return unknown(unmatched.getUnmatched().get(0), command);
        }
        List<String> skipped = command.getUnmatchedArguments();
        if (!skipped.isEmpty() && skipped.get(0).startsWith("--")) {
            return unknown(skipped.get(0), command); // its value may have been taken for a parameter
        }
        if (mistake instanceof MissingParameterException missing
                && !missing.getMissing().isEmpty()) {
            return missing(missing.getMissing().get(0), command);
        }
        if (mistake instanceof MutuallyExclusiveArgsException) {
            return String.valueOf(mistake.getMessage())
                    .replaceFirst("^Error: (.*) are mutually exclusive.*", "$1 are mutually exclusive; use only one");
        }
        ArgSpec argument = mistake.getArgSpec();
        if (argument != null && mistake.getValue() != null && isWhole(argument.type())) {
            boolean tooLarge = mistake.getValue().matches("[+-]?[0-9]+");
            String name = argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
            return name + " takes a " + (tooLarge ? "smaller" : "whole") + " number, not '" + mistake.getValue() + "'";
        }
        return String.valueOf(mistake.getMessage());
    }

    private static String missing(ArgSpec argument, CommandLine command) {
        return argument instanceof OptionSpec option
                ? option.longestName() + " needs a value: " + option.longestName() + " " + option.paramLabel()
                : command.getCommandName() + " needs " + argument.paramLabel();
    }

    private static boolean isWhole(Class<?> type) {
        return List.of(int.class, int[].class, Integer.class, long.class, Long.class)
                .contains(type);
    }

    private static String unknown(String word, CommandLine command) {
        if (word.startsWith("-")) {
            List<String> options = command.getCommandSpec().optionsMap().keySet().stream()
                    .filter(option -> option.startsWith("--"))
                    .toList();
            String name = word.contains("=") ? word.substring(0, word.indexOf('=')) : word;
            return "unknown option '" + name + "'" + Suggestion.phrase(name, options);
        }
        if (command.getParent() == null
                && HelpPages.groups().values().stream().anyMatch(names -> names.contains(word))) {
            return "'" + word + "' is a command of the course, "
                    + (Launcher.isPackaged()
                            ? "which the packages do not include; run it in a clone of the repository"
                            : "and kv-course.jar is not beside kv.jar; in a clone of the repository, ./kv has it");
        }
        if (!command.getSubcommands().isEmpty()) {
            Set<String> known = new TreeSet<>(command.getSubcommands().keySet());
            if (command.getParent() == null) {
                known.addAll(ShellWords.all());
            }
            return "unknown command '" + word + "'" + Suggestion.phrase(word, known);
        }
        return "unexpected argument: '" + word + "'";
    }
}
