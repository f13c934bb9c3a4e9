package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

class CommandWordTest {
    private final CommandSpec root = CommandSpec.create()
            .mixinStandardHelpOptions(true)
            .addOption(OptionSpec.builder("-d", "--data").type(String.class).build())
            .addOption(OptionSpec.builder("--verbose").type(boolean.class).build());

    @ParameterizedTest
    @CsvSource({
        "get k, get",
        "--data stats get k, get",
        "--data=stats get k, get",
        "-d stats get k, get",
        "--verbose get k, get",
        "gte get, gte",
        "get --help, get"
    })
    void theFirstWordThatIsNoOptionAndNoValueOfOneIsTheCommand(String arguments, String command) {
        assertThat(CommandWord.in(arguments.split(" ", -1), root)).contains(command);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--verbose", "--help get", "--version get", "--no-such-option get", "--data", "--data get"})
    void ambiguousArgumentsYieldNoCommand(String arguments) {
        assertThat(CommandWord.in(arguments.split(" ", -1), root)).isEmpty();
    }

    @Test
    void noArgumentsOpenTheShell() {
        assertThat(CommandWord.opensShell(new String[0], root)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--verbose", "--data get", "--data=get", "-d get --verbose"})
    void optionsWithoutACommandOpenTheShell(String arguments) {
        assertThat(CommandWord.opensShell(arguments.split(" ", -1), root)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"get", "--verbose get", "--help", "--version", "--no-such-option", "--data"})
    void commandsHelpAndMistakesDoNotOpenTheShell(String arguments) {
        assertThat(CommandWord.opensShell(arguments.split(" ", -1), root)).isFalse();
    }
}
