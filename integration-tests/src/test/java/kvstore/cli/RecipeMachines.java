package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kvstore.ports.FreePorts;
import kvstore.programs.Programs;

/**
 * Runs the shell commands of a manual page that spans several machines. A comment such as {@code # on 10.0.0.1} selects
 * the machines. Each is a directory with its own loopback address, so a file that the page does not copy is missing.
 * Only the addresses and ports of a command are rewritten.
 */
final class RecipeMachines implements AutoCloseable {
    static final String OPERATOR = "operator";

    private static final Pattern ADDRESS = Pattern.compile("10\\.0\\.0\\.\\d+");
    private static final Pattern BLOCK = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);
    private static final List<String> PORTS = List.of("7401", "2379", "2380");
    private static final Pattern PORT = Pattern.compile("\\b(" + String.join("|", PORTS) + ")\\b");

    /** Replaces {@code scp} with a local copy, and bounds the page's polling loops. */
    @SuppressWarnings("InlineFormatString") // a script of its own
    private static final String PRELUDE = """
            set -eo pipefail
            export PATH='%s':'%s':$PATH IP=%s KV_JAVA_OPTS='-XX:TieredStopAtLevel=1 -Xmx256m'
            unset http_proxy https_proxy HTTP_PROXY HTTPS_PROXY
            mkdir -p $IP; cd $IP
            scp() { local to=${!#}; mkdir -p "../${to%%:*}"; cp "${@:1:$#-1}" "../${to/://}"; }
            sleep() { ((SECONDS < 100)) && command sleep "$1"; }
            """;

    private final Path directory;
    private final String page;
    private final Daemons servers;
    private final int firstPort = FreePorts.firstOf(201);
    private final Map<String, String> exports = new HashMap<>();

    RecipeMachines(Path directory, String page) throws IOException {
        this.directory = directory;
        this.page = Files.readString(KvProcess.launcher().resolveSibling(page));
        this.servers = new Daemons(directory);
    }

    /** Runs the commands below a heading, and returns their output. */
    String follow(String heading) throws Exception {
        assertThat(page).contains("\n## " + heading + "\n");
        String section = page.split("\n## " + heading + "\n", 2)[1].split("\n## ", 2)[0];
        List<String> lines = BLOCK.matcher(section)
                .results()
                .flatMap(block -> block.group(1).replace("\\\n", "").lines())
                .toList();
        assertThat(lines).first().asString().startsWith("# on ");
        StringBuilder output = new StringBuilder();
        List<String> machines = List.of();
        for (String line : lines) {
            if (line.startsWith("# on ")) {
                machines =
                        ADDRESS.matcher(line).results().map(MatchResult::group).toList();
            } else {
                for (String machine : machines.isEmpty() ? List.of(OPERATOR) : machines) {
                    output.append(run(machine, line));
                }
            }
        }
        return output.toString();
    }

    /** Runs a command that must succeed, and returns its output. A server is left running. */
    String run(String machine, String command) throws Exception {
        String prelude = PRELUDE.formatted(
                        KvProcess.launcher().getParent(),
                        Path.of(Programs.etcd("etcd")).getParent(),
                        local(machine))
                + exports.getOrDefault(machine, "");
        if (command.startsWith("export ")) {
            exports.merge(machine, local(command) + "\n", String::concat);
            return "";
        }
        if (command.startsWith("kv node ") || command.startsWith("etcd ")) {
            servers.start(
                    machine,
                    List.of("bash", "-c", prelude + "exec " + local(command).replaceFirst(" &$", "")));
            if (command.startsWith("kv ")) {
                servers.await(machine, () -> servers.log(machine).contains("listens on"));
            }
            return "";
        }
        KvProcess.Ended ended = new KvProcess(directory)
                .variable("SCRIPT", prelude + local(command))
                .shell("bash -c \"$SCRIPT\"");
        assertThat(ended.status()).as("%s: %s", command, ended).isZero();
        return ended.out() + ended.err();
    }

    private String local(String text) {
        return PORT.matcher(text.replace("10.0.0.", "127.0.10."))
                .replaceAll(port -> Integer.toString(firstPort + PORTS.indexOf(port.group())));
    }

    /** Kills a machine's server. */
    void kill(String machine) {
        servers.kill(machine);
    }

    @Override
    public void close() {
        servers.close();
    }
}
