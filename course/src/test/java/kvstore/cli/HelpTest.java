package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.StoreFlags;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Environment.Terminals;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Tests the {@code --help} output of every command on an 80-column terminal. Only this module can see all commands. */
class HelpTest {
    private static final int COLUMNS = 80;

    static Stream<Named<CommandSpec>> commands() {
        return all(root()).map(command -> Named.of(command.qualifiedName(), command));
    }

    private static CommandSpec root() {
        PrintStream nowhere = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
        Environment environment = new Environment(
                new ByteArrayInputStream(new byte[0]),
                new ByteArrayOutputStream(),
                nowhere,
                Map.of(),
                Terminals.none());
        return Kv.commandLine(new CommandContext(environment, new StoreFlags(environment)))
                .getCommandSpec();
    }

    private static Stream<CommandSpec> all(CommandSpec command) {
        return Stream.concat(
                Stream.of(command),
                command.subcommands().values().stream()
                        .distinct()
                        .map(CommandLine::getCommandSpec)
                        .flatMap(HelpTest::all));
    }

    @Test
    void everyCommandIsInAGroup() {
        assertThat(HelpPages.groups().values().stream().flatMap(List::stream))
                .containsExactlyInAnyOrderElementsOf(root().subcommands().keySet());
    }

    @Test
    void learnersCommandsComeFirst() {
        Run run = new Run(Path.of("unused"));

        run.kv("--help");

        assertThat(run.output().lines().filter(line -> line.matches("  [a-z-]+  .*")))
                .map(line -> line.strip().replaceFirst(" .*", ""))
                .startsWith("learn", "shell", "compare");
    }

    @Test
    void firstPageHasAtMost30LinesAndNamesTheFullOne() {
        Run run = new Run(Path.of("unused"));

        assertThat(run.kv("--help")).isZero();
        assertThat(run.output().lines()).hasSizeLessThanOrEqualTo(30);
        assertThat(run.output()).contains("  put ", "'kv help --all'");

        assertThat(run.kv("help", "--all")).isZero();
        assertThat(root().subcommands().keySet()).allMatch(name -> run.output().contains("\n  " + name + " "));
        assertThat(run.output().lines()).allMatch(line -> line.length() <= COLUMNS);
    }

    @Test
    void optionsOfAllCommandsAreShownOnce() {
        Run run = new Run(Path.of("unused"));

        run.kv("help", "--all");
        assertThat(run.output()).containsOnlyOnce("--durability=").containsOnlyOnce("--version");
        run.kv("scan", "--help");
        assertThat(run.output())
                .contains("--reverse", "'kv help --all' shows the options of all commands")
                .doesNotContain("--durability", "--version");
    }

    @ParameterizedTest
    @MethodSource("commands")
    @LongTest
    void noLineIsTooLong(CommandSpec command) {
        String name = command.qualifiedName();
        Run run = new Run(Path.of("unused"));

        assertThat(run.kv((name + " --help").replaceFirst("^kv ", "").split(" ")))
                .isZero();

        assertThat(run.output().lines())
                .hasSizeGreaterThan(3)
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(COLUMNS));
    }

    /** An overlong line would be wrapped again, leaving a stray line break in mid-sentence. */
    @ParameterizedTest
    @MethodSource("commands")
    void linesThatAreBrokenByHandFit(CommandSpec command) {
        Stream<String> ofCommand = Stream.of(
                        command.usageMessage().header(),
                        command.usageMessage().description(),
                        command.usageMessage().footer())
                .flatMap(Stream::of);
        Stream<String> ofArguments =
                command.args().stream().map(ArgSpec::description).flatMap(Stream::of);

        assertThat(Stream.concat(ofCommand, ofArguments))
                .allSatisfy(text -> assertThat(text).matches("(?s).{0," + COLUMNS + "}|.*[.:)]|.*> page.html"));
    }
}
