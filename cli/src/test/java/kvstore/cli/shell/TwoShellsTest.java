package kvstore.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cli.shell.ShellOutput.Listener;
import kvstore.cli.store.ShardedBatches;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.KvClient;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays the transcripts of week 11 in two shells that are connected to one server. */
class TwoShellsTest {
    private static final Pattern TRANSCRIPT =
            Pattern.compile("(?s)<!-- printed by: TwoShellsTest -->\n```text\n(.*?)```");

    /** A line of input: the shell's name, its prompt and the command. */
    private static final Pattern INPUT = Pattern.compile("(?m)^([AB]) \\| (?:txn)?> (.*)$");

    @ParameterizedTest
    @ValueSource(strings = {"01-anomalies.md", "02-validation.md", "03-phantoms.md"})
    void shellsPrintWhatTheChapterShows(String chapter) throws IOException {
        String page = Files.readString(Path.of("../docs/week11", chapter)).replace("\r\n", "\n");
        List<String> transcripts =
                TRANSCRIPT.matcher(page).results().map(match -> match.group(1)).toList();
        StoreOptions options = StoreOptions.defaults().withDisk(new SimulatedDisk());

        try (KeyValueStore store = StorageEngine.named("leveled").open(Path.of("/shop"), options);
                ServedStore service = new ServedStore(store, "leveled");
                KvServer server = KvServer.start(service, "127.0.0.1", 0);
                KvClient first = KvClient.connect(server.address());
                KvClient second = KvClient.connect(server.address());
                OpenShell a = new OpenShell(new ShardedBatches(first), Listener.PERSON);
                OpenShell b = new OpenShell(new ShardedBatches(second), Listener.PERSON)) {
            assertThat(transcripts).isNotEmpty();
            for (String transcript : transcripts) {
                assertThat(replay(transcript, Map.of("A", a, "B", b))).isEqualTo(transcript);
            }
        }
    }

    private static String replay(String transcript, Map<String, OpenShell> shells) throws IOException {
        StringBuilder printed = new StringBuilder();
        Matcher input = INPUT.matcher(transcript);
        while (input.find()) {
            String name = input.group(1);
            OpenShell shell = Objects.requireNonNull(shells.get(name));
            String screen = shell.prompt() + input.group(2) + "\n" + shell.type(input.group(2));
            screen.lines()
                    .forEach(line ->
                            printed.append(name).append(" | ").append(line).append('\n'));
        }
        return printed.toString();
    }
}
