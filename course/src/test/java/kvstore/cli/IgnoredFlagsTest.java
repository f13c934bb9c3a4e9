package kvstore.cli;

import static java.util.Map.entry;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kvstore.admin.cluster.LocalCluster;
import kvstore.admin.cluster.PersistentOption;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.FlagGroup;
import kvstore.cli.command.StoreFlags;
import kvstore.cli.command.TuningFlags;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Environment.Terminals;
import kvstore.repeat.GateTest;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

class IgnoredFlagsTest {
    private static final String TABLES = " memtable-size cache-size compression compaction";
    private static final String LOCATION = " data connect sharded";
    private static final String STORE = LOCATION + TABLES + " engine create durability";

    private static final String RELEASED_OPTIONS = STORE + " mine certs user insecure plain verbose";

    /** Released behaviour: the options that reach each command without a message. New ones need no entry. */
    private static final Map<String, String> HANDLED = Map.ofEntries(
            entry(
                    "|checkpoint|compact|count|delete|explain|explain delete|explain get|explain put"
                            + "|explain scan|export|flush|get|import|put|scan|shell|stats|sync",
                    "mine" + STORE),
            entry("verify", "mine engine" + LOCATION),
            entry("doctor", "engine memtable-size cache-size compression" + LOCATION),
            entry("watch", "mine engine durability" + LOCATION + TABLES),
            entry("view", "mine engine durability data connect" + TABLES),
            entry("serve", "mine data sharded engine create durability certs insecure" + TABLES),
            entry("follow", "data sharded engine create durability certs user insecure" + TABLES),
            entry("promote", "data sharded engine create durability certs user" + TABLES),
            entry("upgrade|cluster recover|etcd import", LOCATION + TABLES),
            entry("elect|lock|shards|shards move|shards status", "certs user" + LOCATION),
            entry("node", "certs insecure" + LOCATION + TABLES),
            entry("service join|service new", "certs insecure"),
            entry(
                    "cluster|cluster add|cluster balance|cluster check|cluster cut|cluster heal"
                            + "|cluster kill|cluster monitoring|cluster move-leader|cluster pause|cluster remove"
                            + "|cluster replace|cluster restart|cluster resume|cluster set|cluster status"
                            + "|cluster stop|etcd|etcd enable|users|users add|users list|users password"
                            + "|users remove|users set",
                    "data connect"),
            entry("backup|restore|cluster start", "data connect" + TABLES),
            entry("backup check", TABLES),
            entry("backup list", ""),
            entry("compare", "mine connect durability" + TABLES),
            entry("bench", "compression"),
            entry("crash-lab", "mine engine"),
            entry("simulate", "memtable-size compaction"),
            entry("inspect|gym|raft", "mine"),
            entry("learn run|raft node|raft start", "mine data"),
            entry("learn stop|learn watch|raft kill|raft status|raft stop", "data"),
            entry("help", "mine"),
            entry(
                    "certs|certs create|certs renew|certs user|completion|learn|learn bugs|learn check"
                            + "|learn export|learn hint|learn solution|learn start|learn status|quiz|service"
                            + "|service restart|site",
                    ""),
            entry("bench publish|bench render|bench sizes|crash-lab replication|simulate hashing", ""));

    @TempDir
    private Path directory;

    private final Environment environment = new Environment(
            InputStream.nullInputStream(), OutputStream.nullOutputStream(), System.err, Map.of(), Terminals.none());
    private final CommandLine root = Kv.commandLine(new CommandContext(environment, new StoreFlags(environment)));

    private final List<OptionSpec> globalOptions =
            CommandSpec.forAnnotatedObject(new StoreFlags(environment)).options();

    @Test
    void everyCommandDeclaresTheOptionsThatItUses() {
        assertThat(withSubcommands(root)
                        .map(command -> command.getCommandSpec().userObject().getClass())
                        .filter(type -> !type.isAnnotationPresent(Uses.class))
                        .map(Class::getName)
                        .filter(name -> !name.startsWith("kvstore.bench."))) // cannot read the global options
                .as("commands without @Uses; see 'Add a command' in CONTRIBUTING.md")
                .isEmpty();
    }

    @Test
    void everyGlobalOptionIsInAGroup() {
        assertThat(globalOptions.stream().map(OptionSpec::longestName))
                .allMatch(flag -> FlagGroup.isIn(flag, false, FlagGroup.values()), "is in a FlagGroup");
    }

    @Test
    void everyTuningOptionIsRememberedByNodesAndLocalClusters() {
        assertThat(globalOptions.stream().map(OptionSpec::longestName).filter(TuningFlags::declares))
                .as("each option of TuningFlags needs a PersistentOption")
                .isNotEmpty()
                .isSubsetOf(LocalCluster.SHARED_OPTIONS.stream()
                        .map(PersistentOption::flag)
                        .toList());
    }

    /** A launcher would otherwise skip the command's name as the option's value, and choose the wrong JVM options. */
    @Test
    void launchersListEveryOptionWithoutAValue() throws IOException {
        List<String> switches = globalOptions.stream()
                .filter(option -> option.typeInfo().isBoolean())
                .flatMap(option -> Stream.of(option.names()))
                .toList();

        assertThat(switchesOf("kv")).containsAll(switches);
        assertThat(switchesOf("packages/kv")) // the packages do not contain the course
                .containsAll(
                        switches.stream().filter(flag -> !flag.equals("--mine")).toList());
    }

    private static List<String> switchesOf(String launcher) throws IOException {
        return Files.readAllLines(Path.of("..", launcher)).stream()
                .filter(line -> line.contains("--*=* |"))
                .flatMap(line -> Stream.of(line.split("[ |)]+", -1)))
                .toList();
    }

    @Test
    @GateTest
    void releasedCommandsHandleTheSameOptions() {
        Map<String, CommandSpec> commands = withSubcommands(root)
                .map(CommandLine::getCommandSpec)
                .collect(toMap(command -> command.qualifiedName().replaceFirst("^kv ?", ""), command -> command));
        commands.values().forEach(command -> command.parser().collectErrors(true)); // required arguments are missing
        SoftAssertions softly = new SoftAssertions();
        HANDLED.forEach((names, expected) -> {
            for (String name : names.split("\\|", -1)) {
                assertThat(commands).containsKey(name);
                softly.assertThat(Stream.of(words(RELEASED_OPTIONS))
                                .filter(option ->
                                        passesSilently(root.getCommandSpec().findOption(option), name)))
                        .as("kv %s", name)
                        .containsExactlyInAnyOrder(words(expected + " plain verbose"));
            }
        });
        softly.assertAll();
    }

    @Test
    void ignoredOptionCausesAWarningAndTheCommandStillRuns() {
        Run run = new Run(directory);

        assertThat(run.kv("put", "a", "1", "--user", "ann")).isZero();
        assertThat(run.errors())
                .isEqualToIgnoringNewLines("kv: --user has no effect on 'kv put' without --connect; leave it out");
        assertThat(run.kv("GET", "a", "--engine", "lsm")).isZero();
        assertThat(run.errors()).isEmpty();
    }

    @Test
    void connectedCommandUsesTheLoginButNoStoreOptions() {
        ParseResult parsed = root.parseArgs(words("count --certs dir --user ann --durability os"));
        Environment connected = new Environment(
                environment.in(),
                environment.out(),
                environment.err(),
                Map.of("KV_CONNECT", "127.0.0.1"),
                Terminals.none());

        assertThat(IgnoredFlags.warnings(parsed, connected))
                .containsExactly("--durability has no effect on 'kv count' when it connects to a server; leave it out");
    }

    private boolean passesSilently(OptionSpec option, String command) {
        ParseResult parsed =
                root.parseArgs(words(option.longestName() + (option.typeInfo().isBoolean() ? " " : "=x ") + command));
        return IgnoredFlags.complaint(parsed).isEmpty()
                && IgnoredFlags.warnings(parsed, environment).isEmpty();
    }

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream().flatMap(IgnoredFlagsTest::withSubcommands));
    }

    private static String[] words(String line) {
        return line.strip().split(" +", -1);
    }
}
